package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.assertion.OurLines;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.Broker;
import dev.usagetelemetry.it.process.AgentTool;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Counters and slow sections in a running server. */
class CountingIT {

  @TempDir Path directory;

  @Test
  void a_million_calls_from_four_threads_are_counted_once_across_the_messages() throws Exception {
    try (var receiver = new Receiver();
        var broker = Broker.start(directory, Broker.USES, "true", everySecond(receiver))) {
      receiver.awaitAny();
      // On a busy machine, all calls may fall between two messages.
      Wait.patiently("a message that was made during the calls")
          .until(() -> {
            deliverMillion(broker);
            return receiver.bodies().stream().anyMatch(CountingIT::hasPartOfAMillion);
          });
      var millions = millionsDone(broker);
      // One message may be under way, and the message after that has the last calls.
      receiver.awaitNext(message -> true);
      receiver.awaitNext(message -> true);
      var last = receiver.awaitNext(message -> true);

      assertThat(sum(receiver, "/deliveries")).isEqualTo(millions * 1_000_000);
      assertThat(sum(receiver, "/protocols/Old")).isEqualTo(millions * 250_000);
      assertThat(sum(receiver, "/protocols/New")).isEqualTo(millions * 250_000);
      assertThat(sum(receiver, "/protocols/Other")).isEqualTo(millions * 500_000);
      assertThat(receiver.bodies())
          .filteredOn(body -> !body.contains("\"deliveries\":0"))
          .hasSizeGreaterThan(1);
      assertThat(last.get("protocols")).isEmpty();
      assertThat(last.get("countedFor").asString()).startsWith("00:00:");
      assertThat(last.get("forwards").asInt(-1)).as("its class is not loaded yet").isZero();
      assertThat(last.propertyNames()).doesNotContain("renamed", "removed");
      assertThat(broker.console() + receiver.bodies()).doesNotContain("SECRET");
    }
  }

  @Test
  @Tag("full")
  void only_a_section_that_says_that_it_is_slow_gets_more_time() throws Exception {
    try (var receiver = new Receiver();
        var broker = Broker.start(slowBroker(receiver).withRealTimeouts())) {
      var first = receiver.awaitAny();
      assertThat(first.at("/projects/count").asInt()).isEqualTo(12);
      assertThat(first.has("hasty")).isFalse();
      assertThat(broker.console()).contains("hasty (took too long)");
    }
  }

  @Test
  @Tag("full")
  void the_stretched_timeouts_of_the_tests_give_every_section_more_time() throws Exception {
    try (var receiver = new Receiver();
        var broker = Broker.start(slowBroker(receiver))) {
      assertThat(receiver.awaitAny().at("/hasty/count").asInt()).as(broker.console()).isEqualTo(12);
      assertThat(OurLines.complaints(broker.console())).isEmpty();
    }
  }

  /** The class with the only existing place of "sales" is never loaded. */
  @Test
  void the_log_calls_only_those_captures_left_out_whose_fields_are_missing() throws Exception {
    var source =
        """
        class Till {
          public static void main(String[] arguments) throws Exception { open(); System.in.read(); }
          static void open() {}
        }
        class Website { void sell() {} }
        """;
    var profile =
        """
        { "id": "till", "product": "Till",
          "capture": {
            "till": { "on": "exit of Till.open()", "means": "started" },
            "sales": { "on": ["entry of Till.vend()", "entry of Website.sell()"], "keep": "count" },
            "refunds": { "on": "entry of Till.refund()", "keep": "count" },
            "drawer": { "on": "entry of Till.unlock()" } },
          "message": { "usage": { "sales": { "count": "sales" }, "refunds": { "count": "refunds" },
            "coins": { "number": ["drawer.coins", "12"] } } } }
        """;
    Files.writeString(directory.resolve("Till.java"), source);
    Files.writeString(directory.resolve("till.json"), profile);
    try (var receiver = new Receiver();
        var till =
            new JavaCommand(directory)
                .program(Built.jdk().resolve("bin/java"), "Till.java")
                .agent("profiles=till.json," + everySecond(receiver))
                .start()) {
      assertThat(receiver.awaitAny().path("usage")).hasToString("{\"sales\":0,\"coins\":12}");
      till.awaitOnConsole("capture refunds (");
      assertThat(till.console()).doesNotContain("capture sales", "capture drawer");
    }
  }

  /** Each of the two sections takes three seconds to read. */
  private JavaCommand slowBroker(Receiver receiver) throws IOException {
    var message =
        """
        "slow": "projects",
        "message": {
          "projects": { "count": { "count": "server.projectCount()" } },
          "hasty": { "count": { "count": "server.projectCount()" } }
        }
        """;
    return Broker.command(directory, message, "true", everySecond(receiver));
  }

  /** Makes the broker take a million calls, and asks for a preview meanwhile. */
  private void deliverMillion(JavaProcess broker) throws IOException {
    var before = millionsDone(broker);
    broker.say("million");
    assertThat(AgentTool.in(directory).succeed("preview %s", broker.pidOfJvm()))
        .contains("\"deliveries\"");
    Wait.until("a million calls", () -> millionsDone(broker) > before);
  }

  private static long millionsDone(JavaProcess broker) {
    return broker.console().lines().filter("done: million"::equals).count();
  }

  private static boolean hasPartOfAMillion(String body) {
    return Receiver.parse(body).at("/deliveries").asLong(0) % 1_000_000 != 0;
  }

  private static String everySecond(Receiver receiver) {
    return "first-report=PT1S,interval=PT1S,endpoint=" + receiver.url();
  }

  private static long sum(Receiver receiver, String path) {
    return receiver.bodies().stream()
        .mapToLong(body -> Receiver.parse(body).at(path).asLong(0))
        .sum();
  }
}
