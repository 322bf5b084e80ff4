package dev.usagetelemetry.cli.message;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.usagetelemetry.cli.Command;
import dev.usagetelemetry.ledger.Entry;
import dev.usagetelemetry.ledger.LedgerFiles;
import dev.usagetelemetry.model.Endpoint;
import dev.usagetelemetry.settings.FakeProcess;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LedgerCommandTest extends LedgerFixture {

  @Test
  void verify_accepts_an_intact_ledger_and_its_earlier_last_hash() throws Exception {
    append("1.0", "sent");
    append("2.0", "sent");
    var verified = run("verify").out();
    assertThat(verified)
        .startsWith("2 lines, starting with number 1: each has the hash of the line before it.")
        .contains("cannot reveal a changed last line");
    var last = verified.strip().replaceAll("(?s).* ", "");
    assertThat(last).matches("[0-9a-f]{64}");

    append("3.0", "sent");
    assertThat(run("verify", "--last", last).exit()).isZero();
    assertThat(run("view", "--last", last).out()).contains("The hash in --last is that of line 2,");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          "3.0" | "3.1" | line 3 does not match the hash that line 4 has of it
          "3.0" |       | line 3 has entry 4, but follows entry 2
          "1.0" |       | line 1 has entry 2, but entry 1 is missing; rotation may have moved it to a file that is not here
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
    assertThat(run("view", "--last", last).out())
        .contains("not intact: " + problem)
        .doesNotContain("each has the hash");
    assertThat(run("show", "--last", last).err()).contains("not intact: " + problem);
  }

  @ParameterizedTest
  @CsvSource({
    "\\z, '\n', line 2 is empty",
    "\\n, '\r\n', line 1 has a Windows line end",
    "^, '\uFEFF', line 1 begins with a byte order mark"
  })
  void names_what_an_editor_has_done(String place, String added, String problem) throws Exception {
    append("1.0", FAILED);
    Files.writeString(file(), Files.readString(file()).replaceFirst(place, added));

    assertThat(run("verify").out()).contains(problem);
    assertThat(run("view").out()).contains("role=\"alert\">The ledger is not intact: " + problem);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # the outcome           | it had an endpoint | the stated status | the status
          sent                    | true  |            | delivered
          failed: status 400      | true  |            | possibly left
          failed: no connection   | true  |            | possibly left
          failed: no connection   | true  | never left | never left
                                  | true  |            | possibly left
          not sent: the server stopped    | true  |    | possibly left
          not sent: opted out     | true  |            | possibly left
          not sent: it could not be shown | true  |    | never left
          not sent: opted out     | false |            | never left
          not sent: no endpoint   | false |            | never left
          """)
  void says_never_left_only_if_the_entry_proves_it(
      @Nullable String outcome, boolean hadEndpoint, @Nullable String stated, String status)
      throws Exception {
    write(
        UUID.randomUUID(),
        "kafka",
        "\"message\":{},"
            + (outcome == null ? "" : "\"outcome\":\"" + outcome + "\",")
            + (stated == null ? "" : "\"delivery\":\"" + stated + "\",")
            + (hadEndpoint ? GRANTED : "\"endpoint\":\"\""));

    assertThat(statuses()).containsExactly(status);
    assertThat(run("view").out()).contains("kafka: " + status + "</h3>");
    if (!status.equals("never left")) {
      assertThat(run("show").out() + run("view").out()).doesNotContain("not sent");
    }
  }

  @Test
  void shows_what_a_later_sending_has_done() throws Exception {
    append("1.0", NO_ENDPOINT);
    append("2.0", NO_ENDPOINT);
    run("send", "--endpoint", "http://127.0.0.1:" + closedPort() + "/");
    assertThat(statuses()).containsExactly("never left", "never left");

    send(204, 500);
    run("send", "--endpoint", url());

    assertThat(statuses()).containsExactly("delivered", "possibly left");
    assertThat(run("view").out())
        .contains("<tr><td>" + url() + "</td><td>2</td><td>1</td><td>1</td></tr>");
  }

  @Test
  void a_sending_that_was_killed_may_have_left() throws Exception {
    append("1.0", NO_ENDPOINT);
    send(500);
    Files.writeString(attempts(), Files.readAllLines(attempts()).get(0) + "\n{\"id\":\"12");

    assertThat(statuses()).containsExactly("possibly left");
    send();
    assertThat(run("show").out())
        .containsSubsequence(
            "possibly left (unknown: no outcome is recorded)",
            "ledger send to " + url() + ": delivered (sent)");
  }

  @Test
  void does_not_send_again_what_the_file_of_sent_ids_names() throws Exception {
    var id = UUID.randomUUID();
    append(id, "kafka", "{\"version\":\"1.0\"}", NO_ENDPOINT, List.of());
    Files.writeString(sentIds(), id + "\r\n");

    assertThat(statuses()).containsExactly("delivered");
    assertThat(send().received()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\"consent\":\"to the collector of the organization's policy only\",\"endpoint\":\"%s\"",
        "\"allowedEndpoints\":[\"https://other.example/\",\"%s\"]"
      })
  void sends_a_message_only_where_the_policy_of_its_server_allows_it(String restriction)
      throws Exception {
    closedPort();
    for (var allowed : List.of(url() + "own", url())) {
      var message = "\"message\":{\"version\":\"%s.0\"},".formatted(allowed.equals(url()) ? 2 : 1);
      write(UUID.randomUUID(), "kafka", message + restriction.formatted(allowed));
    }

    var sent = send();
    assertThat(sent.received()).containsExactly("2.0");
    assertThat(sent.run().err()).contains("the policy of its server allows only ", url() + "own");
  }

  @Test
  void a_second_sending_repeats_only_the_key_of_each_message() throws Exception {
    for (var day = 1; day <= 3; day++) {
      appendAfter(Duration.ofDays(day), "\"uptime\":\"" + day + ".01:00:00.0000001\"");
    }
    send();
    Files.delete(attempts());
    send();

    var keys = fields("Idempotency-Key");
    assertThat(keys.subList(0, 3)).doesNotHaveDuplicates().isEqualTo(keys.subList(3, 6));
    var marks = fields("Usage-Telemetry-Backlog");
    assertThat(marks.subList(0, 3)).containsOnly(marks.get(0));
    assertThat(marks.subList(3, 6)).containsOnly(marks.get(3)).doesNotContain(marks.get(0));
  }

  @ParameterizedTest
  @CsvSource({"8efe-befe, 2", "8c90-a597, 0"})
  void does_not_link_a_backlog_to_an_id_that_may_still_be_in_use(String middle, int marked)
      throws Exception {
    for (var day = 0; day < 3; day++) {
      appendAfter(
          Duration.ofDays(day),
          "\"uptime\":\"01:00:00\",\"cluster\":{\"nodeId\":\"509748ec-4892-%s-47cf24c7ab4%s\"}"
              .formatted(middle, day));
    }
    send();

    var marks = fields("Usage-Telemetry-Backlog");
    assertThat(marks).hasSize(3).endsWith("").filteredOn(mark -> !mark.isEmpty()).hasSize(marked);
  }

  @Test
  void show_prints_a_message_with_its_outcome() throws Exception {
    var id = UUID.randomUUID();
    write(id, "kafka", "\"message\":{\"version\":\"4.4.0\"},\"headers\":[]," + GRANTED);
    append(id, "kafka", null, FAILED, List.of());

    assertThat(run("show").out())
        .isEqualTo(
            """
            2026-11-25T18:00:00Z  kafka  possibly left
              Consent      nobody has opted out
              Attempt      2026-11-25T18:00:00Z, server to https://vendor.example/: possibly left (failed: status 500)
            {
              "version": "4.4.0"
            }

            """);
  }

  @Test
  void view_escapes_html_and_claims_no_change_between_messages() throws Exception {
    append(UUID.randomUUID(), "kafka", "{\"topics\":{\"count\":3}}", "sent", List.of());
    write(
        TIME.plusSeconds(60),
        UUID.randomUUID(),
        "kafka",
        "\"message\":{\"topics\":{\"count\":4}},\"outcome\":\"failed: <b>\"");

    assertThat(run("view").out())
        .contains(
            "<tr><td><a href=\"#2026-11-25\">2026-11-25</a></td><td>2</td><td>1</td><td>1</td><td>0</td></tr>")
        .contains("<dd>failed: &lt;b&gt;</dd>")
        .doesNotContain("Changed since", "changes since", "&rarr;")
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
    Files.writeString(attempts(), Files.readString(attempts()).strip());
    append("5.0", FAILED);
    assertThat(send().received()).containsExactly("5.0");
    assertThat(Files.readAllLines(attempts())).hasSize(6);
    assertThat(folder.toFile().list()).containsOnly("ledger.json", "ledger.json.attempts");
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

    assertThat(run("verify").out()).contains("\nWarning: line 2 is not a complete entry\n");
    assertThat(run("show").err()).isEqualTo("Warning: line 2 is not a complete entry\n");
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
        .endsWith("line 2 contradicts message " + id + ": it already had an outcome\n");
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

    try (var attempts = new AttemptsFile(file())) {
      assertThatExceptionOfType(Command.Failed.class)
          .isThrownBy(() ->
              LedgerReader.read(files, null, older -> {}, newest -> sending.send(newest, attempts)))
          .withMessage(
              "not sent, since you have opted out by setting the environment variable "
                  + variable
                  + " on this machine");
    }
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
        "\"service\":{}",
        "\"optOuts\":\"NONE\"",
        "\"time\":\"today\"",
        "\"id\":\"1\"",
      })
  void every_command_reports_a_forged_line_in_one_line(String part) throws Exception {
    append("1.0", FAILED);
    // If a key appears twice, its last value counts.
    var forged = Files.readString(file()).replace("\"before\"", part + ",\"before\"");
    Files.writeString(file(), forged);

    for (var command : List.of("verify", "show", "send")) {
      var result = run(command, "--endpoint=http://127.0.0.1:1/");
      assertThat(result.exit()).as(command).isEqualTo(1);
      assertThat(result.out() + result.err())
          .hasLineCount(1)
          .endsWith("ledger is not intact: line 1 is not a line of a ledger\n");
    }
    assertThat(run("view").out()).contains("not intact: line 1 is not a line of a ledger");
  }

  @ParameterizedTest
  @CsvSource({"(?s).*, is not a line of a ledger", "1\\.0, is not UTF-8 text"})
  void names_a_line_that_nobody_can_read(String part, String problem) throws Exception {
    append("1.0", FAILED);
    var text = Files.readString(file()).replaceFirst(part, "\u00E9");
    Files.writeString(file(), text, ISO_8859_1);
    assertThat(run("verify").out()).isEqualTo("The ledger is not intact: line 1 " + problem + "\n");
    assertThat(run("show").err()).isEqualTo("The ledger is not intact: line 1 " + problem + "\n");
  }
}
