package dev.usagetelemetry.ledger;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.StringWriter;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/**
 * One line of the ledger: a message, its outcome, or both. A message that is sent gets a line
 * before and a line after, with the same id, so that a JVM that dies in between leaves a trace.
 *
 * @param time when the line was written, to the second
 * @param id of the message, random
 * @param profile id of the message's profile
 * @param message compact JSON; null on a line with only the outcome
 * @param leftOut the reason for each part that could not be read; mostly empty
 * @param outcome in words; null on the line that is written before sending
 * @param evidence why it was or was not sent; null on a line with only the outcome
 * @param notices that a log has had, once for each start; mostly empty
 */
public record Entry(
    Instant time,
    UUID id,
    String profile,
    @Nullable String message,
    Map<String, String> leftOut,
    @Nullable String outcome,
    @Nullable Evidence evidence,
    List<String> notices) {

  /** Without notices. */
  public Entry(
      Instant time,
      UUID id,
      String profile,
      @Nullable String message,
      Map<String, String> leftOut,
      @Nullable String outcome,
      @Nullable Evidence evidence) {
    this(time, id, profile, message, leftOut, outcome, evidence, List.of());
  }

  Entry with(List<String> logged) {
    return new Entry(time, id, profile, message, leftOut, outcome, evidence, List.copyOf(logged));
  }

  /**
   * Why a message was allowed to be sent, or why it was not.
   *
   * @param consent in words, with the variable or setting that decided
   * @param fields name of the message's set of fields
   * @param endpoint where it was sent; empty if it was not
   * @param optOuts names of the environment variables that opt out of it, the disclosed one first;
   *     a machine that sends it later checks them
   */
  public record Evidence(String consent, String fields, String endpoint, List<String> optOuts) {
    /** Copies the list. */
    public Evidence {
      optOuts = List.copyOf(optOuts);
    }
  }

  /**
   * Lines without a format are older, and have this one. contributing/releasing.md has the rules.
   */
  static final int FORMAT = 1;

  /** The first line has this instead of the hash of a line before it. */
  public static final String NO_PREVIOUS_HASH = "0".repeat(64);

  /**
   * The line without its line end: the number, the entry and, last, the hash of the line before.
   *
   * @param number of the line, from 1
   * @param before {@link #hash} of the line before
   */
  String line(long number, String before) {
    var text = new StringWriter();
    try (var json = new JsonFactory().createGenerator(ObjectWriteContext.empty(), text)) {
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
        json.writeStringProperty("outcome", outcome);
      }
      if (evidence != null) {
        json.writeStringProperty("consent", evidence.consent());
        json.writeStringProperty("fields", evidence.fields());
        json.writeStringProperty("endpoint", evidence.endpoint());
        json.writeArrayPropertyStart("optOuts");
        evidence.optOuts().forEach(json::writeString);
        json.writeEndArray();
      }
      if (!notices.isEmpty()) {
        json.writeArrayPropertyStart("notices");
        notices.forEach(json::writeString);
        json.writeEndArray();
      }
      json.writeStringProperty("before", before);
      json.writeEndObject();
    }
    return text.toString();
  }

  /** A text as a line has it. */
  static String quoted(String value) {
    var text = new StringWriter();
    try (var json = new JsonFactory().createGenerator(ObjectWriteContext.empty(), text)) {
      json.writeString(value);
    }
    return text.toString();
  }

  /** SHA-256 of a line without its end, in hexadecimal. */
  public static String hash(String line) {
    return hash(line.getBytes(UTF_8));
  }

  static String hash(byte[] line) {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(line));
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException("Every Java platform has SHA-256", impossible);
    }
  }
}
