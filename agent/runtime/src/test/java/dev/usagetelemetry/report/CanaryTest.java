package dev.usagetelemetry.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.debug.SwallowedErrors;
import dev.usagetelemetry.expression.OneServer;
import dev.usagetelemetry.model.Ids;
import dev.usagetelemetry.model.Precision;
import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.report.MessageAssembler.Occasion;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.util.RestoreSystemProperties;

/**
 * Reads servers with random profiles. Every name, address, path and secret of a server is a canary.
 * No six letters of a canary may appear in a message, in the text about omitted sections, or in the
 * reason why a value is absent.
 */
@RestoreSystemProperties
class CanaryTest {

  private static final int PART = 6;

  /** No vowels, so that no word of the agent has six letters in common with a canary. */
  private static final String LETTERS = "bcdfghjkqvwxzBCDFGHJKQVWXZ";

  private static final String PROPERTY = "canary.test";

  private final Random random = new Random(14);
  private final List<String> canaries = new ArrayList<>();

  /** Values that a server might hold. Each text in it contains a canary. */
  static final class Node {
    final String name;
    final @Nullable Node next;
    final List<Node> children;
    final Map<String, Object> byName;
    final Optional<String> box;
    final Object[] array;
    final int size;
    final boolean flag;

    Node(CanaryTest test, int depth) {
      name = test.canary();
      next = depth > 0 && test.random.nextBoolean() ? new Node(test, depth - 1) : null;
      children = new ArrayList<>();
      for (var i = test.random.nextInt(3); depth > 0 && i > 0; i--) {
        children.add(new Node(test, depth - 1));
      }
      byName = new HashMap<>();
      byName.put(test.canary(), test.canary());
      byName.put(test.canary(), children);
      box = Optional.of(test.canary());
      array = new Object[] {test.canary(), this, 7};
      size = test.random.nextInt(100);
      flag = test.random.nextBoolean();
    }

    String address() {
      return "tcp://" + name + ":9092/" + name;
    }

    Object failing() {
      throw new IllegalStateException(name);
    }

    @Override
    public String toString() {
      return "Node(" + name + ")";
    }
  }

  @Test
  void whatever_a_profile_says_no_six_letters_of_a_canary_come_out() throws Exception {
    read(500);
  }

  @Test
  @Tag("full")
  void none_comes_out_of_ten_thousand_servers() throws Exception {
    read(10_000);
  }

  private void read(int servers) throws Exception {
    var values = 0;
    for (var run = 0; run < servers; run++) {
      canaries.clear();
      var server = new Node(this, 3);
      System.setProperty(PROPERTY, canary());
      var profile = profile();
      var assembler = assembler(profile, server);
      var report = assembler.report(run % 10 == 0 ? Occasion.PREVIEW : Occasion.MESSAGE);
      values += report.message().parts().size();
      var output = MessageJson.compact(report.message()) + report.leftOut() + report.absent();
      assertThat(canariesIn(output)).as("%s", profile).isEmpty();
    }
    assertThat(values).as("parts that the messages had").isGreaterThan(servers);
  }

  private Set<String> canariesIn(String output) {
    var found = new HashSet<String>();
    var lowered = output.toLowerCase(Locale.ROOT);
    for (var canary : canaries) {
      for (var i = 0; i + PART <= canary.length(); i++) {
        var part = canary.substring(i, i + PART).toLowerCase(Locale.ROOT);
        if (lowered.contains(part)) {
          found.add(part);
        }
      }
    }
    return found;
  }

  private String canary() {
    var canary = new StringBuilder();
    for (var i = 0; i < 12; i++) {
      canary.append(LETTERS.charAt(random.nextInt(LETTERS.length())));
    }
    canaries.add(canary.toString());
    return canary.toString();
  }

  private static MessageAssembler assembler(Profile profile, Node server) {
    return new MessageAssembler(
        profile,
        occasion -> OneServer.readings(profile, server),
        occasion -> List.of(),
        () -> 1_000_000_000,
        Clock.systemUTC(),
        new Detail(
            server.flag ? Precision.EXACT : Precision.COARSE, Ids.PERIOD, server.name, false),
        SwallowedErrors.discarding());
  }

  private Profile profile() {
    var message =
        "\"top\": %s, \"section\": { \"a\": %s, \"b\": %s }"
            .formatted(field(true), field(false), field(false));
    return OneServer.profile(
        "\"facts\": [\"javaVendor\", \"cloud\"], \"let\": { \"other\": \"%s\" }, \"pseudonymKey\": \"%s\", \"message\": { %s }"
            .formatted(path(3), path(3), message));
  }

  private String field(boolean atTheTop) {
    return switch (random.nextInt(atTheTop ? 11 : 7)) {
      case 0 -> "{ \"number\": \"%s\" }".formatted(path(4));
      case 1 -> "{ \"count\": \"%s\" }".formatted(path(4));
      case 2 -> "{ \"flag\": \"%s\" }".formatted(condition());
      case 3 -> "{ \"version\": \"%s\" }".formatted(path(4));
      case 4 -> "{ \"id\": \"%s\" }".formatted(path(4));
      case 5 -> "{ \"token\": \"%s\", \"of\": [\"Fast\"], \"else\": \"Other\" }".formatted(path(4));
      case 6 ->
          "{ \"state\": { \"%s\": \"Leader\" }, \"else\": \"Follower\" }".formatted(condition());
      case 7 -> "{ \"tally\": \"%s\", \"of\": [\"Fast\"], \"else\": \"Other\" }".formatted(path(4));
      case 8 -> "{ \"tally\": \"%s\", \"of\": \"version\" }".formatted(path(4));
      case 9 ->
          "{ \"versions\": \"%s\", \"token\": \"'Fast'\", \"version\": \"it%s\", \"of\": [\"Fast\"] }"
              .formatted(path(4), step());
      default ->
          "{ \"members\": \"%s\", \"id\": \"it%s\", \"state\": { \"it%s exists\": \"Leader\" } }"
              .formatted(path(4), step(), step());
    };
  }

  private String condition() {
    return switch (random.nextInt(6)) {
      case 0 -> path(3) + " = " + path(3);
      case 1 -> path(3) + " exists";
      case 2 -> "any(" + path(3) + ", it" + step() + " starts 'a')";
      case 3 -> "not " + path(3) + ".flag";
      case 4 -> "none(" + path(3) + ", it.size > 50)";
      default -> path(3) + ".flag";
    };
  }

  private String path(int steps) {
    var path = new StringBuilder(random.nextInt(8) == 0 ? "simpleName(server)" : "server");
    for (var i = random.nextInt(steps); i > 0; i--) {
      path.append(step());
    }
    return switch (random.nextInt(8)) {
      case 0 -> "count(" + path + ")";
      case 1 -> "union(" + path + ", server.array)";
      case 2 -> "first(" + path + ")";
      case 3 -> random.nextBoolean() ? "property('" + PROPERTY + "')" : path.toString();
      default -> path.toString();
    };
  }

  private String step() {
    return switch (random.nextInt(17)) {
      case 12 -> ".name.length()";
      case 13 -> ".name.toUpperCase()";
      case 14 -> ".name.split(',')";
      case 15 -> ".getClass().getName()";
      case 16 -> ".byName.keySet()";
      case 0 -> ".name";
      case 1 -> ".next";
      case 2 -> ".children";
      case 3 -> ".children[*]";
      case 4 -> ".byName";
      case 5 -> ".box";
      case 6 -> ".array[*]";
      case 7 -> ".size";
      case 8 -> ".address()";
      case 9 -> ".toString()";
      case 10 -> ".failing()";
      default -> "[0]";
    };
  }
}
