package dev.usagetelemetry.cli.message;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.sun.net.httpserver.HttpServer;
import dev.usagetelemetry.cli.Command;
import dev.usagetelemetry.cli.CommandRun;
import dev.usagetelemetry.ledger.Entry;
import dev.usagetelemetry.ledger.Entry.Evidence;
import dev.usagetelemetry.ledger.Ledger;
import dev.usagetelemetry.ledger.LedgerFiles;
import dev.usagetelemetry.model.Endpoint;
import dev.usagetelemetry.settings.FakeProcess;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LedgerCommandTest {

  private static final String FAILED = "failed: status 500";

  @TempDir Path folder;

  @Test
  void verify_accepts_an_intact_ledger_and_its_earlier_last_hash() throws Exception {
    append("1.0", "sent");
    append("2.0", "sent");
    var verified = run("verify").out();
    assertThat(verified).startsWith("2 lines, starting with number 1: none changed, none missing.");
    var last = verified.strip().replaceAll("(?s).* ", "");
    assertThat(last).matches("[0-9a-f]{64}");

    append("3.0", "sent");
    assertThat(run("verify", "--last", last).exit()).isZero();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          "3.0" | "3.1" | entry 3 was changed after entry 4 was written
          "3.0" |       | entry 2 is followed by entry 4
          "1.0" |       | entry 1 is missing: the first entry has number 2
          "4.0" |       | no line has the hash in --last: the end was cut off or the ledger was replaced
          """)
  void verify_and_send_find_a_changed_or_missing_line(
      String version, @Nullable String changed, String problem) throws Exception {
    for (var each : List.of("1.0", "2.0", "3.0", "4.0")) {
      append(each, FAILED);
    }
    var lines = new ArrayList<>(Files.readAllLines(file()));
    var last = Entry.hash(lines.get(3));
    if (changed == null) {
      lines.removeIf(line -> line.contains(version));
    } else {
      lines.replaceAll(line -> line.replace(version, changed));
    }
    Files.writeString(file(), String.join("\n", lines) + "\n");

    var verified = run("verify", "--last", last);
    assertThat(verified.exit()).isEqualTo(1);
    assertThat(verified.out()).isEqualTo("The ledger is not intact: " + problem + "\n");
    assertThat(run("send", "--endpoint", "http://127.0.0.1:1/", "--last", last).err())
        .isEqualTo("ledger: the ledger is not intact: " + problem + "\n");
    assertThat(run("view").out()).contains("<p class=\"soft\">");
  }

  @Test
  void verify_refuses_a_file_of_countless_empty_lines() throws Exception {
    var empty = Files.writeString(folder.resolve("empty-lines"), "\n".repeat(100_000));
    assertThat(CommandRun.of("ledger", "verify", empty).err())
        .contains("has more lines than a ledger can have");
  }

  @Test
  void show_prints_a_message_with_its_outcome() throws Exception {
    var id = UUID.randomUUID();
    append(id, "kafka", "{\"version\":\"4.4.0\"}", null, List.of());
    append(id, "kafka", null, FAILED, List.of());

    assertThat(run("show").out())
        .isEqualTo(
            """
            2026-11-25T18:00:00Z  kafka  failed: status 500
            {
              "version": "4.4.0"
            }

            """);
  }

  @Test
  void view_shows_changes_and_escapes_html() throws Exception {
    append(UUID.randomUUID(), "kafka", "{\"topics\":{\"count\":3}}", "sent", List.of());
    append(UUID.randomUUID(), "kafka", "{\"topics\":{\"count\":4}}", "failed: <b>", List.of());

    assertThat(run("view").out())
        .contains("<tr><td><a href=\"#2026-11-25\">2026-11-25</a></td><td>1</td><td>1</td></tr>")
        .contains("<h3>18:00:00 kafka: failed: &lt;b&gt;</h3>")
        .contains("<code>topics.count</code> 3 → 4.")
        .contains("<code>topics.<wbr>count</code></td><td>");

    Files.writeString(file(), Files.readString(file()).replace("\"count\":3", "\"count\":5"));
    assertThat(run("view").out()).contains("The ledger is not intact: ");
  }

  @Test
  void send_posts_once_what_was_not_sent_or_opted_out() throws Exception {
    append("1.0", "sent");
    append("2.0", "failed: no connection");
    append("3.0", "not sent: opted out");
    append("4.0", "not sent: no endpoint");

    assertThat(send().received()).containsExactly("2.0", "4.0");
    assertThat(send().received()).isEmpty();

    // An editor may have removed the last line break.
    Files.writeString(sentIds(), Files.readString(sentIds()).strip());
    append("5.0", FAILED);
    assertThat(send().received()).containsExactly("5.0");
    assertThat(Files.readAllLines(sentIds())).hasSize(3);
  }

  @Test
  void send_stops_when_the_endpoint_asks_for_a_pause_and_goes_on_from_there() throws Exception {
    append("1.0", FAILED);
    append("2.0", FAILED);
    append("3.0", FAILED);

    var stopped = send(204, 429);
    assertThat(stopped.run().exit()).isEqualTo(1);
    assertThat(stopped.run().out()).isEqualTo("1 sent, 0 could not be sent\n");
    assertThat(stopped.run().err())
        .matches(
            "The endpoint takes no more messages for now\\. Run this command again in 1[0-3]"
                + " minutes: it goes on with the other 2 messages\\.\\R");
    assertThat(send().received()).containsExactly("2.0", "3.0");
  }

  @Test
  void reports_a_truncated_line_and_sends_the_rest() throws Exception {
    append("1.0", FAILED);
    append("2.0", FAILED);
    var whole = Files.readString(file());
    Files.writeString(file(), whole.substring(0, whole.length() - 60));
    append("3.0", FAILED);

    assertThat(run("verify").out()).contains("\nLine 2 was cut short while it was written.\n");
    assertThat(run("show").err()).isEqualTo("Line 2 was cut short while it was written.\n");
    assertThat(send().received()).containsExactly("1.0", "3.0");
  }

  @Test
  void a_forged_line_cannot_change_an_outcome() throws Exception {
    var id = UUID.randomUUID();
    append(id, "kafka", "{\"version\":\"1.0\"}", "not sent: opted out", List.of());
    append(id, "kafka", null, FAILED, List.of());

    var sent = send();
    assertThat(sent.received()).isEmpty();
    assertThat(sent.run().err())
        .endsWith("the lines of message " + id + " disagree: it already had an outcome\n");
    assertThat(run("verify").exit()).isEqualTo(1);
  }

  @Test
  void does_not_send_an_invalid_message() throws Exception {
    append("1.0\",\"home\":\"/home/bob", FAILED);
    append("2.0", FAILED);

    var sent = send();
    assertThat(sent.received()).containsExactly("2.0");
    assertThat(sent.run().err())
        .contains(": not a message from the agent: the value of \"home\" is not ")
        .doesNotContain("bob");
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links")
  void leaves_a_foreign_file_alone_and_sends_nothing() throws Exception {
    append("1.0", FAILED);
    var notes = Files.writeString(folder.resolve("notes.txt"), "milk\n");
    Files.createSymbolicLink(sentIds(), notes);

    var sent = send();
    assertThat(sent.received()).isEmpty();
    assertThat(sent.run().err()).contains(" contains something other than message ids");
    assertThat(notes).hasContent("milk");
  }

  @ParameterizedTest
  @CsvSource({
    "kafka, MY_STORE_TELEMETRY_OPTOUT",
    "kafka, OTHER_OPTOUT",
    "kafka, KAFKA_TELEMETRY_OPTOUT",
    "kafka, USAGE_TELEMETRY_OPTOUT",
    "kafka, USAGE_TELEMETRY_DISABLED",
    "kafka, DO_NOT_TRACK",
    "job-x, TELEMETRY_OPTOUT_JOBX",
    "job-x, FANCY_JOBS_TELEMETRY_OPTOUT"
  })
  void send_honors_every_opt_out_variable_of_the_server(String profile, String variable)
      throws Exception {
    // An early agent did not write the variables of a built-in profile.
    var written =
        profile.equals("kafka")
            ? List.<String>of()
            : List.of("TELEMETRY_OPTOUT_JOBX", "FANCY_JOBS_TELEMETRY_OPTOUT");
    append(UUID.randomUUID(), profile, "{\"version\":\"1.0\"}", FAILED, written);
    var process = new FakeProcess();
    process.variables.put("USAGE_TELEMETRY_PRODUCT", "My Store");
    process.variables.put("USAGE_TELEMETRY_OPT_OUT_VARIABLE", "OTHER_OPTOUT");
    process.variables.put(variable, "yes");
    var files = new LedgerFiles(file());
    var sending =
        new LedgerSending(
            files,
            Endpoint.of("http://127.0.0.1:1/"),
            process,
            new PrintWriter(OutputStream.nullOutputStream(), true, UTF_8));

    assertThatExceptionOfType(Command.Failed.class)
        .isThrownBy(() -> sending.send(LedgerMessage.in(files.lines())))
        .withMessage(
            "not sent, since you have opted out by setting the environment variable "
                + variable
                + " on this machine");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\"message\":[]",
        "\"message\":{\"version\":[1,2]}",
        "\"message\":{\"version\":\"\\u001b[2J\"}",
        "\"message\":{\"version\":\"\u202E\"}",
        "\"message\":{\"\u009b2J\":1}",
        "\"profile\":{}",
        "\"outcome\":{}",
        "\"optOuts\":\"NONE\"",
        "\"time\":\"today\"",
        "\"id\":\"1\"",
      })
  void every_command_reports_a_forged_line_in_one_line(String part) throws Exception {
    append("1.0", FAILED);
    // If a key appears twice, its last value counts.
    var forged = Files.readString(file()).replace("\"before\"", part + ",\"before\"");
    Files.writeString(file(), forged);

    for (var command : List.of("verify", "show", "view", "send")) {
      var endpoint = command.equals("send") ? "--endpoint=http://127.0.0.1:1/" : "--json";
      assertThat(run(command, endpoint))
          .as(command)
          .isEqualTo(new CommandRun(1, "", "ledger: line 1 is not a line of a ledger\n"));
    }
  }

  @ParameterizedTest
  @CsvSource({"(?s).*, is not a line of a ledger", "1\\.0, is not UTF-8 text"})
  void names_a_line_that_nobody_can_read(String part, String problem) throws Exception {
    append("1.0", FAILED);
    var text = Files.readString(file()).replaceFirst(part, "\u00E9");
    Files.writeString(file(), text, ISO_8859_1);
    assertThat(run("verify").out()).isEqualTo("The ledger is not intact: line 1 " + problem + "\n");
    assertThat(run("show").err()).isEqualTo("ledger: line 1 " + problem + "\n");
  }

  /** What the endpoint has received, by version, and what the command has printed. */
  private record Sent(List<String> received, CommandRun run) {}

  /** Sends to an endpoint with these answers, the last of which is 204 for all further ones. */
  private Sent send(Integer... answers) throws Exception {
    var received = new ArrayList<String>();
    var left = new ArrayDeque<>(List.of(answers));
    var endpoint = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    endpoint.createContext(
        "/",
        exchange -> {
          try (exchange) {
            var body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            var status = left.isEmpty() ? 204 : left.remove();
            if (status == 204) {
              received.add(body.replaceAll("\\{\"version\":\"(.*)\"}", "$1"));
            } else {
              exchange.getResponseHeaders().add("Retry-After", "600");
            }
            exchange.sendResponseHeaders(status, -1);
          }
        });
    endpoint.start();
    try {
      var url = "http://127.0.0.1:" + endpoint.getAddress().getPort() + "/";
      return new Sent(received, run("send", "--endpoint", url));
    } finally {
      endpoint.stop(0);
    }
  }

  private void append(String version, String outcome) throws Exception {
    var message = "{\"version\":\"" + version + "\"}";
    append(UUID.randomUUID(), "kafka", message, outcome, List.of("KAFKA_TELEMETRY_OPTOUT"));
  }

  private void append(
      UUID id,
      String profile,
      @Nullable String message,
      @Nullable String outcome,
      List<String> optOuts)
      throws Exception {
    var evidence = message == null ? null : new Evidence("no endpoint is set", "", "", optOuts);
    var time = Instant.parse("2026-11-25T18:00:00Z");
    new Ledger(file())
        .append(new Entry(time, id, profile, message, Map.of(), outcome, evidence, List.of()));
  }

  private Path sentIds() {
    return folder.resolve("ledger.json.sent");
  }

  private Path file() {
    return folder.resolve("ledger.json");
  }

  private CommandRun run(String action, Object... options) {
    var words = new ArrayList<Object>(List.of("ledger", action, file()));
    words.addAll(List.of(options));
    return CommandRun.of(words.toArray());
  }
}
