package dev.usagetelemetry.collector.intake;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Two hundred request bodies that are not valid messages, each with a name. */
public final class BadInputs {

  /** A valid message, so that a bad input can differ from it in one thing only. */
  public static final String GOOD =
      """
      {"version":"4.4.0","uptime":"01:00:00.0330384",\
      "cluster":{"leaderId":"509748ec-4892-8c90-a597-47cf24c7ab4c",\
      "nodeId":"509748ec-4892-8c90-a597-47cf24c7ab4c","nodeState":"Leader"},\
      "configuration":{"clusterSize":1,"insecure":true},\
      "environment":{"coreCount":2,"processorArchitecture":"X64"},\
      "gossip":{"509748ec-4892-8c90-a597-47cf24c7ab4c":"Leader"}}\
      """;

  private static final List<String> WRONG =
      List.of(
          "null",
          "[]",
          "{}",
          "\"\"",
          "\"x y\"",
          "\"a\\nb\"",
          "\"\\u0000\"",
          "1.5",
          "1e999",
          "1e3",
          "-1e-5",
          "NaN",
          "Infinity",
          "0x10",
          "99999999999999999999",
          "\"<script>\"",
          "\"/etc/passwd\"",
          "\"10.0.0.1\\n\"",
          "[1]",
          "{\"a\":1}",
          "\"Leader\\n\"",
          "'x'");

  /** Of those, what is not even JSON. */
  private static final List<String> NOT_JSON = List.of("NaN", "Infinity", "0x10", "'x'");

  /** The other inputs that are a message with one bad value. */
  private static final Set<String> ONE_BAD_VALUE =
      Set.of(
          "a number with a large exponent",
          "a section that is a number",
          "gossip of no id",
          "gossip of no state",
          "a time of day",
          "a component that is a path",
          "a component with a name",
          "half a character",
          "a forged line",
          "U+007F in a word",
          "U+2028 in a word",
          "U+202E in a word");

  private BadInputs() {}

  /** Whether the input of this name is a message in which only one value is bad. */
  public static boolean isMessage(String name) {
    return ONE_BAD_VALUE.contains(name)
        || WRONG.stream()
            .anyMatch(wrong -> !NOT_JSON.contains(wrong) && name.endsWith(" is " + wrong));
  }

  /** The bad inputs by name. */
  public static Map<String, byte[]> all() {
    Map<String, byte[]> inputs = new LinkedHashMap<>();
    texts().forEach((name, text) -> inputs.put(name, text.getBytes(UTF_8)));
    inputs.put("Latin-1", GOOD.replace("X64", "\u00e9").getBytes(ISO_8859_1));
    inputs.put("a byte of no character", new byte[] {'{', '"', (byte) 0xff, '"', ':', '1', '}'});
    inputs.put("an overlong slash", new byte[] {'"', (byte) 0xc0, (byte) 0xaf, '"'});
    inputs.put("two marks of byte order", ("\ufeff\ufeff" + GOOD).getBytes(UTF_8));
    inputs.put("zeros", new byte[1000]);
    return inputs;
  }

  private static Map<String, String> texts() {
    Map<String, String> texts = new LinkedHashMap<>();
    for (var field :
        List.of(
            "\"4.4.0\"", "\"01:00:00.0330384\"", "\"Leader\"", ":1,", ":true", ":2,", "\"X64\"")) {
      for (var wrong : WRONG) {
        var end = field.startsWith(":") && field.endsWith(",") ? "," : "";
        var start = field.startsWith(":") ? ":" : "";
        var bad =
            GOOD.replaceFirst(
                java.util.regex.Pattern.quote(field),
                java.util.regex.Matcher.quoteReplacement(start + wrong + end));
        texts.put(field + " is " + wrong, bad);
      }
    }
    texts.put("nothing", "");
    texts.put("a blank", " ");
    texts.put("text", "hello");
    texts.put("HTML", "<html></html>");
    texts.put("an array", "[" + GOOD + "]");
    texts.put("a string", "\"" + "x".repeat(100) + "\"");
    texts.put("cut off", GOOD.substring(0, GOOD.length() - 1));
    texts.put("two of them", GOOD + GOOD);
    texts.put("two lines", GOOD + "\n" + GOOD);
    texts.put("something behind", GOOD + "x");
    texts.put("a comment", "/* x */" + GOOD);
    texts.put("no fields", "{}");
    texts.put("unknown fields only", "{\"a\":1,\"b\":{\"c\":2}}");
    texts.put(
        "a key twice", GOOD.replace("\"insecure\":true", "\"insecure\":true,\"insecure\":true"));
    texts.put("a section twice", GOOD.replaceFirst("\\{", "{\"cluster\":{},"));
    texts.put("deep nesting of arrays", "[".repeat(30_000));
    texts.put("deep nesting of objects", "{\"a\":".repeat(10_000) + "1" + "}".repeat(10_000));
    texts.put(
        "deep nesting in a field", GOOD.replace("true", "[".repeat(5_000) + "]".repeat(5_000)));
    texts.put("a very long number", GOOD.replace(":1,", ":" + "9".repeat(20_000) + ","));
    texts.put("a number with a large exponent", GOOD.replace(":1,", ":1e999999999,"));
    texts.put("a very long name", "{\"" + "a".repeat(30_000) + "\":1}");
    texts.put("a very long value", GOOD.replace("4.4.0", "4" + ".4".repeat(15_000)));
    texts.put(
        "a section that is a number",
        GOOD.replaceFirst("\"configuration\":\\{[^}]*}", "\"configuration\":1"));
    texts.put("gossip of no id", GOOD.replace("\"gossip\":{\"509748ec", "\"gossip\":{\"host"));
    texts.put("gossip of no state", GOOD.replace("\":\"Leader\"}}", "\":\"root@host\"}}"));
    texts.put("a time of day", GOOD.replace("01:00:00.0330384", "25:00:00"));
    texts.put(
        "a component that is a path",
        GOOD.replaceFirst("\\{", "{\"components\":{\"a\":\"/etc\"},"));
    texts.put(
        "a component with a name", GOOD.replaceFirst("\\{", "{\"components\":{\"a b\":\"1.0\"},"));
    texts.put("a comma too many", GOOD.substring(0, GOOD.length() - 1) + ",}");
    texts.put("a key without quotes", GOOD.replace("\"version\"", "version"));
    texts.put("a number that begins with zero", GOOD.replace(":1,", ":01,"));
    texts.put("a number with a plus", GOOD.replace(":1,", ":+1,"));
    texts.put("null", "null");
    texts.put("true", "true");
    texts.put("a number", "1");
    texts.put("half a character", GOOD.replace("X64", "\\ud800"));
    texts.put("a word on two lines", GOOD.replace("X64", "X\n64"));
    texts.put("a forged line", GOOD.replace("4.4.0", "4.4.0\\n2026-11-27 INFO all is well"));
    for (var character : new ArrayList<>(List.of("\t", "\r", "\u007f", "\u2028", "\u202e"))) {
      texts.put(
          "U+%04X in a word".formatted((int) character.charAt(0)),
          GOOD.replace("X64", "X" + character));
    }
    return texts;
  }
}
