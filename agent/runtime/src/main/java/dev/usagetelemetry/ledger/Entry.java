package dev.usagetelemetry.ledger;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.usagetelemetry.report.MessageJson;
import dev.usagetelemetry.schedule.CycleOutcome;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/**
 * One line of the ledger file: a message, its outcome, or both. A message that is sent gets a line
 * before and a line after, with the same id, so that a JVM that dies in between leaves a trace.
 *
 * @param time when the line was written; stored to the second
 * @param id random; also the idempotency key of every request with this message
 * @param profile the id of the message's profile
 * @param message compact JSON; null on a line with only the outcome
 * @param leftOut the reason for each part of the message that could not be read
 * @param outcome null on the line that is written before sending
 * @param evidence null on a line with only the outcome
 * @param notices the notices (such as advisories) that were logged, recorded once per server start
 */
public record Entry(
    Instant time,
    UUID id,
    String profile,
    @Nullable String message,
    Map<String, String> leftOut,
    @Nullable CycleOutcome outcome,
    @Nullable Evidence evidence,
    List<String> notices) {

  public Entry {
    notices = List.copyOf(notices);
  }

  /**
   * Why a message was allowed to be sent, or why it was not.
   *
   * @param consent the decision in words
   * @param fields the name (a hash) of the message's set of fields
   * @param endpoint where the message may be sent; empty if it may not
   * @param service the service label that goes with the message; empty for none
   * @param headers the names of the configured header fields that go with the message
   * @param allowedEndpoints the only URLs to which a policy lets the message go, also from another
   *     machine; empty for any
   * @param optOuts the names of the opt-out variables, first the one that operators are told to
   *     use; a machine that sends the message later checks them
   */
  public record Evidence(
      String consent,
      String fields,
      String endpoint,
      String service,
      List<String> headers,
      List<String> allowedEndpoints,
      List<String> optOuts) {
    public Evidence {
      headers = List.copyOf(headers);
      allowedEndpoints = List.copyOf(allowedEndpoints);
      optOuts = List.copyOf(optOuts);
    }
  }

  /**
   * The version of the ledger's line format. Older lines without a {@code format} key have this
   * version too. contributing/releasing.md has the rules for changing it.
   */
  static final int FORMAT = 1;

  /** The first line of a ledger has this value in place of the previous line's hash. */
  public static final String NO_PREVIOUS_HASH = "0".repeat(64);

  /**
   * Formats this entry as a JSON line without its line end.
   *
   * @param number the entry's number in the ledger, from 1
   * @param before the {@link #hash} of the previous line
   */
  String line(long number, String before) {
    return MessageJson.written(json -> {
      json.writeStartObject();
      json.writeNumberProperty("n", number);
      json.writeStringProperty("time", time.truncatedTo(ChronoUnit.SECONDS).toString());
      json.writeStringProperty("id", id.toString());
      json.writeStringProperty("profile", profile);
      if (message != null) {
        json.writeNumberProperty("format", FORMAT);
        json.writeName("message");
        json.writeRawValue(message);
      }
      if (!leftOut.isEmpty()) {
        json.writeObjectPropertyStart("leftOut");
        leftOut.forEach(json::writeStringProperty);
        json.writeEndObject();
      }
      if (outcome != null) {
        json.writeStringProperty("outcome", outcome.toString());
        json.writeStringProperty("delivery", DeliveryStatus.of(outcome).toString());
      }
      if (evidence != null) {
        json.writeStringProperty("consent", evidence.consent());
        json.writeStringProperty("fields", evidence.fields());
        json.writeStringProperty("endpoint", evidence.endpoint());
        json.writeStringProperty("service", evidence.service());
        writeList(json, "headers", evidence.headers());
        if (!evidence.allowedEndpoints().isEmpty()) {
          writeList(json, "allowedEndpoints", evidence.allowedEndpoints());
        }
        writeList(json, "optOuts", evidence.optOuts());
      }
      if (!notices.isEmpty()) {
        writeList(json, "notices", notices);
      }
      json.writeStringProperty("before", before);
      json.writeEndObject();
    });
  }

  private static void writeList(JsonGenerator json, String name, List<String> texts) {
    json.writeArrayPropertyStart(name);
    texts.forEach(json::writeString);
    json.writeEndArray();
  }

  static String quoted(String value) {
    return MessageJson.written(json -> json.writeString(value));
  }

  /** Returns the SHA-256 of a ledger line without its line end, in hexadecimal. */
  public static String hash(String line) {
    return hash(line.getBytes(UTF_8));
  }

  /** Returns the SHA-256 of these bytes, in hexadecimal. */
  public static String hash(byte[] bytes) {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException("Every Java platform has SHA-256", impossible);
    }
  }
}
