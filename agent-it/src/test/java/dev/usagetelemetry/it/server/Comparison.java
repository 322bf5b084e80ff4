package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.LocalTime;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import org.assertj.core.api.SoftAssertions;
import tools.jackson.databind.JsonNode;

/**
 * Compares a vendor's own report with the agent's messages, field by field. Each method takes the
 * name of the vendor's field, and a JSON pointer into our message.
 */
final class Comparison {

  private static final Set<String> NOTHING = Set.of("", "0", "false");

  private final String id;
  private final Map<String, String> own;
  private final List<JsonNode> messages;

  /** The longest time that can lie between their report and our last message. */
  private final Duration apart;

  private final Set<String> compared = new TreeSet<>();
  private final SoftAssertions softly = new SoftAssertions();

  Comparison(String id, Map<String, String> own, List<JsonNode> messages, Duration apart) {
    this.id = id;
    this.own = own;
    this.messages = messages;
    this.apart = apart;
  }

  /** The same number, flag or version. */
  Comparison same(String field, String pointer) {
    return matches(field, pointer, (theirs, ours) -> theirs.equals(ours.asString(null)));
  }

  /** A number that we have in a tally, which leaves out the tokens that do not occur. */
  Comparison tallied(String field, String tally, String token) {
    return matches(
        field,
        tally,
        (theirs, ours) -> ours.isObject() && Long.parseLong(theirs) == ours.path(token).asLong(0));
  }

  /** A count of uses: theirs since the start, ours over all messages. */
  Comparison summed(String field, String pointer) {
    var sum = messages.stream().mapToLong(message -> message.at(pointer).asLong(0)).sum();
    var holder = pointer.substring(0, pointer.lastIndexOf('/'));
    softly.assertThat(own.get(field)).as(field + " and " + pointer).isEqualTo(Long.toString(sum));
    return matches(field, holder, (theirs, ours) -> ours.isObject());
  }

  /** The uses of each token of a tally, over all messages; without the tokens that have none. */
  Map<String, Long> sums(String tally) {
    var sums = new TreeMap<String, Long>();
    for (var message : messages) {
      message.at(tally).forEachEntry((token, uses) -> sums.merge(token, uses.asLong(), Long::sum));
    }
    sums.values().removeIf(uses -> uses == 0);
    return sums;
  }

  /** Their text has our token in it; if they have no text, we have no token. */
  Comparison named(String field, String pointer) {
    return matches(
        field,
        pointer,
        (theirs, ours) ->
            theirs.isEmpty()
                ? ours.isMissingNode() || ours.asString().equals("None")
                : ours.isString() && lower(theirs).contains(lower(ours.asString())));
  }

  /** Their name of the processor's architecture is Java's, ours is .NET's. */
  Comparison architecture(String field) {
    var tokens = Map.of("amd64", "X64", "aarch64", "Arm64");
    return matches(
        field,
        "/environment/processorArchitecture",
        (theirs, ours) -> ours.asString().equals(tokens.get(theirs)));
  }

  /** Their id, and our pseudonym for it, which is the same in all messages. */
  Comparison pseudonym(String field, String pointer) {
    softly
        .assertThat(messages.stream().map(message -> message.at(pointer)).distinct())
        .as(pointer)
        .hasSize(1);
    softly
        .assertThat(lower(messages.toString()))
        .doesNotContain(lower(own.getOrDefault(field, "")));
    return matches(field, pointer, (theirs, ours) -> ours.isString());
  }

  /**
   * Their time since the JVM or the server began to start, and ours since it has started.
   *
   * @param unit of their number
   * @param start how long the start took at most
   */
  Comparison uptime(String field, Duration unit, Duration start) {
    return matches(
        field,
        "/uptime",
        (theirs, ours) -> {
          var uptime = Duration.ofNanos(LocalTime.parse(ours.asString()).toNanoOfDay());
          var ahead = unit.multipliedBy(Long.parseLong(theirs)).minus(uptime);
          return ahead.compareTo(apart.plus(unit).negated()) > 0 && ahead.compareTo(start) <= 0;
        });
  }

  /** The same clock in milliseconds, which runs on between their report and our message. */
  Comparison sameClock(String field, String pointer) {
    return matches(
        field,
        pointer,
        (theirs, ours) ->
            ours.isNumber()
                && Math.abs(Long.parseLong(theirs) - ours.asLong()) <= apart.toMillis());
  }

  /** Any other relation between their text and our value in the last message. */
  Comparison matches(String field, String pointer, BiPredicate<String, JsonNode> relation) {
    var theirs = own.get(field);
    var ours = messages.get(messages.size() - 1).at(pointer);
    compared.add(field);
    softly
        .assertThat(theirs != null && relation.test(theirs, ours))
        .as("%s is %s, and %s is %s", field, theirs, pointer, ours)
        .isTrue();
    return this;
  }

  /**
   * Checks all comparisons, and that example-profiles.md names each other field and the count.
   *
   * @param least how many fields have to match
   * @param leastUsed how many of them have to be neither zero, false nor empty
   */
  void assertMatch(int least, int leastUsed) throws IOException {
    var used =
        compared.stream().filter(field -> !NOTHING.contains(own.getOrDefault(field, ""))).count();
    var left = new TreeSet<>(own.keySet());
    left.removeAll(compared);
    System.out.printf(
        "%s: %s of %s fields compared, %s of them in use; left: %s%n",
        id, compared.size(), own.size(), used, left);
    softly.assertAll();
    assertThat(compared).hasSizeGreaterThanOrEqualTo(least);
    assertThat(used).isGreaterThanOrEqualTo(leastUsed);
    var page = Files.readString(Built.contributorsPages().resolve("example-profiles.md"));
    assertThat(page).contains("| %s | %s |".formatted(own.size(), compared.size()));
    assertThat(left).allMatch(field -> page.contains("`" + field + "`"), "named on that page");
  }

  private static String lower(String text) {
    return text.toLowerCase(Locale.ROOT);
  }
}
