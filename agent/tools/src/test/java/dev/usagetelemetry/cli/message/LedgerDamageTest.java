package dev.usagetelemetry.cli.message;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.cli.CommandRun;
import dev.usagetelemetry.ledger.Entry;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the command {@code ledger} says about damaged files, and about intact ones that look so. */
class LedgerDamageTest extends LedgerFixture {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          # line | replaced   | by         | the only fault                                         | marked entries
          4      | status 500 | status 501 | line 4 does not match the hash that line 5 has of it   | 3
          3      | "message"  | ~"m~       | line 3 is not valid JSON                               |
          3      | }$         | ~~         | line 3 is not a complete entry, and entry 3 is missing |
          3      | ^.{20}     | ~~         | line 3 is not a line of a ledger                       |
          3      | "n":3      | "n":9      | line 3 has entry 9, but follows entry 2                |
          1      | .+         | ~~         | line 1 is empty                                        |
          6      | .+         | ~~         | line 6 is empty                                        |
          """)
  void names_the_damaged_line_and_marks_no_other_entry(
      int line, String replaced, String by, String fault, @Nullable String marked)
      throws Exception {
    for (var message = 0; message < 3; message++) {
      var id = UUID.randomUUID();
      write(id, "kafka", "\"message\":{\"version\":\"1.0\"}," + GRANTED);
      append(id, "kafka", null, FAILED, List.of());
    }
    var lines = new ArrayList<>(Files.readAllLines(file()));
    lines.set(line - 1, lines.get(line - 1).replaceFirst(replaced, by));
    Files.writeString(file(), String.join("\n", lines) + "\n");

    assertThat(run("verify").out()).isEqualTo("The ledger is not intact: " + fault + "\n");
    assertThat(run("show").out()).contains("\"version\"");
    assertThat(List.of(run("show").exit(), run("view").exit())).containsOnly(1);
    var figures = List.of(run("view").out().split("<figure", -1));
    assertThat(figures.get(0)).contains(fault);
    assertThat(
            figures.stream()
                .filter(figure -> figure.contains("Not intact: "))
                .map(figure -> figure.replaceAll("(?s).*<dt>Entry</dt><dd>(\\d+).*", "$1")))
        .isEqualTo(marked == null ? List.of() : List.of(marked));
  }

  @Test
  void counts_the_lines_of_each_rotated_file_from_one() throws Exception {
    for (var version : List.of("1.0", "2.0", "3.0", "4.0")) {
      append(version, FAILED);
    }
    var lines = Files.readString(file()).replace("\"3.0\"", "\"3.1\"").split("(?<=\n)", -1);
    Files.writeString(folder.resolve("ledger.json.1"), lines[0] + lines[1]);
    Files.writeString(file(), lines[2] + lines[3]);

    assertThat(run("verify").out())
        .contains("line 1 of ledger.json does not match the hash that line 2 of ledger.json");
  }

  @Test
  void a_file_without_a_complete_entry_is_not_intact() throws Exception {
    Files.writeString(file(), "{\"n\":1,\"time\":\"joe\"}\n");

    assertThat(run("verify"))
        .isEqualTo(new CommandRun(1, "The ledger is not intact: it has no complete line\n", ""));
  }

  @Test
  void takes_a_hash_in_capitals_and_refuses_a_part_of_one_as_wrong_usage() throws Exception {
    append("1.0", FAILED);
    var last = Entry.hash(Files.readAllLines(file()).get(0));

    assertThat(run("verify", "--last", last.toUpperCase(Locale.ROOT) + "\r").exit()).isZero();
    var part = run("verify", "--last", last.substring(0, 12));
    assertThat(part.exit()).isEqualTo(2);
    assertThat(part.out() + part.err()).contains("a whole hash").doesNotContain("not intact");
  }

  @Test
  void names_rotation_if_it_may_have_deleted_the_noted_line() throws Exception {
    append("1.0", FAILED);
    append("2.0", "failed: " + "x".repeat(1024 * 1024));
    append("3.0", FAILED);
    var lines = Files.readAllLines(file());
    Files.writeString(folder.resolve("ledger.json.9"), lines.get(1) + "\n");
    Files.writeString(file(), lines.get(2) + "\n");

    assertThat(run("verify").exit()).isZero();
    var verified = run("verify", "--last", Entry.hash(lines.get(0)));
    assertThat(verified.exit()).isEqualTo(1);
    assertThat(verified.out()).contains("rotation").doesNotContain("not intact");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\0\0\0\0"})
  void opens_and_sends_despite_a_cut_id_whose_message_may_have_left(String zeros) throws Exception {
    var id = UUID.randomUUID();
    append(id, "kafka", "{\"version\":\"1.0\"}", NO_ENDPOINT, List.of());
    append("2.0", NO_ENDPOINT);
    Files.writeString(sentIds(), id.toString().substring(0, 26) + zeros);

    for (var command : List.of("show", "view")) {
      assertThat(run(command).exit()).isZero();
      assertThat(run(command).err())
          .isEqualTo("Warning: line 1 of ledger.json.sent is not complete\n");
    }
    assertThat(statuses()).containsExactly("possibly left", "never left");
    assertThat(send().received()).containsExactly("1.0", "2.0");
  }

  @Test
  void opens_wherever_the_file_of_attempts_is_cut() throws Exception {
    append("1.0", NO_ENDPOINT);
    send(500);
    var whole = Files.readString(attempts());

    for (var length = 0; length < whole.length(); length += 7) {
      Files.writeString(attempts(), whole.substring(0, length));
      assertThat(run("show").exit()).as("%s bytes", length).isZero();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"ledger.json.sent", "ledger.json.attempts"})
  void foreign_content_stops_send_and_is_named_on_the_page(String name) throws Exception {
    append("1.0", NO_ENDPOINT);
    var foreign = Files.writeString(folder.resolve(name), "milk\n");

    var sent = send();
    assertThat(sent.received()).isEmpty();
    assertThat(sent.run().err()).contains("line 1 of ", name + " contains something other than");
    assertThat(foreign).hasContent("milk");
    assertThat(run("view").exit()).isEqualTo(1);
    assertThat(run("view").out()).contains("More messages may have left than this page shows.");
  }
}
