package dev.usagetelemetry.it.assertion;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Json;
import dev.usagetelemetry.it.artifact.ServerFolder;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.RealServer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The message that a server should send in one of its roles, from {@code servers/ID/expected}. The
 * keys are those of the message, in its order; one that ends in {@code ?} may be absent. Texts in
 * angle brackets are {@linkplain Matcher matchers}; everything else must be equal. Or a {@linkplain
 * #part part} of a message.
 */
public final class ExpectedMessage {

  private final JsonNode expected;
  private final String version;
  private final boolean complete;

  private ExpectedMessage(JsonNode expected, String version, boolean complete) {
    this.expected = expected;
    this.version = version;
    this.complete = complete;
  }

  /**
   * Reads what a server should send.
   *
   * @param role name of the file, such as {@code alone} or {@code leader}
   */
  public static ExpectedMessage of(RealServer server, String role) throws IOException {
    return new ExpectedMessage(
        Json.file(new ServerFolder(server.id()).file("expected/" + role + ".json")),
        server.version(),
        true);
  }

  /**
   * Expects some values, whatever else the message has.
   *
   * @param json needs no quotation marks around names: {@code {tables: {count: 2}}}
   */
  public static ExpectedMessage part(String json) {
    return new ExpectedMessage(Json.unquoted(json), "", false);
  }

  /**
   * Expects what a single node has sent before, with other ids, at another time and on another
   * machine.
   *
   * @param complete whether there may be no other keys, not in the environment either
   */
  public static ExpectedMessage again(JsonNode sent, boolean complete) {
    var likewise = (ObjectNode) Receiver.parse(sent.toString().replaceAll(Matcher.UUID, "<uuid>"));
    likewise.put("uptime", "<uptime>");
    if (likewise.has("countedFor")) {
      likewise.put("countedFor", "<uptime>");
    }
    likewise.put("environment", complete ? "<environment>" : "<any>");
    likewise.put("gossip", "<members Leader>");
    return new ExpectedMessage(likewise, "", complete);
  }

  /** For a test of this class. */
  static ExpectedMessage of(String json, String version) {
    return new ExpectedMessage(Receiver.parse(json), version, true);
  }

  /** Fails and lists every difference. */
  public void assertMatches(JsonNode message) {
    assertThat(differences(message)).as("differences of %s", message).isEmpty();
  }

  /** Fails if a message has a value that is not expected. It may lack any value. */
  public void assertHasNoOtherValue(JsonNode message) {
    var differences = new ArrayList<String>();
    comparePresent("", expected, message, message, differences);
    assertThat(differences).as("wrong values in %s", message).isEmpty();
  }

  private void comparePresent(
      String at, JsonNode wanted, JsonNode actual, JsonNode message, List<String> differences) {
    if (wanted.isObject() && actual.isObject() && !actual.isEmpty()) {
      for (var key : Messages.keys(actual)) {
        var value = wanted.has(key) ? wanted.get(key) : wanted.path(key + "?");
        comparePresent(at + "/" + key, value, actual.get(key), message, differences);
      }
    } else if (!at.equals("/environment")) {
      compare(at, wanted, actual, message, differences);
    }
  }

  public boolean matches(JsonNode message) {
    return differences(message).isEmpty();
  }

  /** Describes every difference; empty if the message matches. */
  List<String> differences(JsonNode message) {
    var differences = new ArrayList<String>();
    compare("", expected, message, message, differences);
    if (differences.isEmpty()) {
      SeenValues.note("", expected, message);
    }
    return differences;
  }

  private void compare(
      String at, JsonNode wanted, JsonNode actual, JsonNode message, List<String> differences) {
    if (wanted.isObject() && actual.isObject()) {
      if (complete) {
        compareKeys(at, wanted, actual, differences);
      }
      for (var key : Messages.keys(wanted)) {
        var value = actual.path(withoutMark(key));
        if (!complete || !value.isMissingNode()) {
          compare(at + "/" + withoutMark(key), wanted.get(key), value, message, differences);
        }
      }
    } else if (!new Matcher(version, message).fits(wanted, actual)) {
      differences.add(at + ": expected " + wanted + " but was " + actual);
    }
  }

  private static void compareKeys(
      String at, JsonNode wanted, JsonNode actual, List<String> differences) {
    var keys =
        Messages.keys(wanted).stream()
            .filter(key -> !key.endsWith("?") || actual.has(withoutMark(key)))
            .map(ExpectedMessage::withoutMark)
            .toList();
    if (!keys.equals(Messages.keys(actual))) {
      differences.add(at + ": expected the keys " + keys + " but was " + Messages.keys(actual));
    }
  }

  static String withoutMark(String key) {
    return key.endsWith("?") ? key.substring(0, key.length() - 1) : key;
  }

  /** The meanings of the texts in angle brackets. */
  record Matcher(String version, JsonNode message) {

    private static final String UUID = "[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}";
    private static final String ZERO = "00000000-0000-0000-0000-000000000000";
    private static final List<String> ENVIRONMENT =
        List.of(
            "coreCount",
            "isContainer",
            "isKubernetes",
            "processorArchitecture",
            "totalDiskSpace",
            "totalMemory",
            "javaVersion",
            "operatingSystem");

    boolean fits(JsonNode wanted, JsonNode actual) {
      var text = wanted.asString("");
      if (!text.startsWith("<") || !text.endsWith(">")) {
        return wanted.equals(actual);
      }
      var matcher = text.substring(1, text.length() - 1);
      var words = Arrays.asList(matcher.split(" ", -1));
      return switch (words.get(0)) {
        case "any" -> !actual.isMissingNode();
        case "version" -> actual.asString("").equals(version);
        case "tag" -> actual.asString("").matches("[0-9A-Za-z.+_-]{5,64}");
        case "uuid" -> actual.asString("").matches(UUID) && !actual.asString("").equals(ZERO);
        case "zero" -> actual.asString("").equals(ZERO);
        case "uptime" -> actual.asString("").matches("(\\d+\\.)?\\d\\d:\\d\\d:\\d\\d(\\.\\d{7})?");
        case "number" -> actual.isIntegralNumber();
        case "count" -> actual.isIntegralNumber() && actual.asLong() >= 0;
        case "positive" -> actual.isIntegralNumber() && actual.asLong() > 0;
        case "flag" -> actual.isBoolean();
        case "environment" -> Messages.keys(actual).equals(ENVIRONMENT);
        case "same" -> actual.equals(message.at(words.get(2)));
        // The id of a node that is in this state, as the members see it.
        case "member" ->
            message.at("/gossip").path(actual.asString("")).asString("").equals(words.get(1));
        case "members" -> isMembers(actual, words.subList(1, words.size()));
        default -> Arrays.asList(matcher.split("\\|", -1)).contains(actual.asString(""));
      };
    }

    private static boolean isMembers(JsonNode actual, List<String> states) {
      return actual.isObject()
          && Messages.keys(actual).stream().allMatch(key -> key.matches(UUID))
          && actual
              .valueStream()
              .map(state -> state.asString(""))
              .sorted()
              .toList()
              .equals(states.stream().sorted().toList());
    }
  }
}
