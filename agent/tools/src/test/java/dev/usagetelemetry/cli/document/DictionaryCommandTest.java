package dev.usagetelemetry.cli.document;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.cli.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DictionaryCommandTest {

  private static final String JOBS = "'jobs': { 'count': 'server.jobs' }";

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          'jobs': { 'count': 'server.other' }                  | added,changed,removed | ""
          'jobs': { 'flag': 'true' }                           | changed               | jobs was changed
          'jobs': { 'flag': 'true' }                           | added,removed         | ""
          'tls': { 'flag': 'true' }                            | removed               | jobs was removed
          'tls': { 'flag': 'true' }                            | added,removed         | tls was added, jobs was removed
          'jobs': { 'count': '1' }, 'tls': { 'flag': 'true' }  | changed,removed       | ""
          """)
  void fails_on_the_named_kinds_of_change(String message, String kinds, String complaint)
      throws Exception {
    var run =
        CommandRun.of(
            "dictionary",
            profile("new", message),
            "--diff",
            profile("old", JOBS),
            "--fail-on",
            kinds);

    assertThat(run.exit()).isEqualTo(complaint.isEmpty() ? 0 : 1);
    assertThat(run.err().strip()).isEqualTo(complaint.isEmpty() ? "" : "dictionary: " + complaint);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          tally | 'Get', 'Put', 'Scan' | retyped,shrunk,added | ""
          tally | 'Get', 'Put', 'Scan' | grown                | jobs has grown
          tally | 'Get', 'Put', 'Scan' | changed              | jobs was changed
          tally | 'Get'                | retyped,grown        | ""
          tally | 'Get', 'Scan'        | grown,shrunk         | jobs has grown, jobs has shrunk
          token | 'Get', 'Put'         | retyped,grown,shrunk | jobs was retyped
          """)
  void tells_a_list_that_has_grown_from_a_field_of_another_type(
      String type, String tokens, String kinds, String complaint) throws Exception {
    var old = profile("old", "'jobs': { 'tally': 'server.jobs', 'of': ['Get', 'Put'] }");
    var now = profile("new", "'jobs': { '%s': 'server.jobs', 'of': [%s] }".formatted(type, tokens));

    var run = CommandRun.of("dictionary", now, "--diff", old, "--fail-on", kinds);

    assertThat(run.exit()).isEqualTo(complaint.isEmpty() ? 0 : 1);
    assertThat(run.err().strip()).isEqualTo(complaint.isEmpty() ? "" : "dictionary: " + complaint);
  }

  @Test
  void failing_on_a_change_needs_something_to_compare_with() {
    assertThat(CommandRun.of("dictionary", "kafka", "--fail-on", "added").exit()).isEqualTo(2);
  }

  @Test
  void writes_all_documents_into_a_new_folder() throws Exception {
    var profile = profile("any", JOBS);
    var to = folder.resolve("a/b");

    assertThat(CommandRun.of("dictionary", profile, "--to", to).exit()).isZero();

    assertThat(to.resolve("schema/job-server.json"))
        .hasContent(CommandRun.of("dictionary", profile, "--format", "json-schema").out());
    assertThat(to.toFile().list())
        .containsExactlyInAnyOrder(
            "schema",
            "dictionary.md",
            "what-we-collect.html",
            "TELEMETRY.md",
            "record.md",
            "review.md");
  }

  private Path profile(String name, String message) throws IOException {
    var profile =
        """
        {
          'id': 'job-server', 'product': 'Jobs',
          'capture': { 'server': { 'on': 'exit of a.Server.boot()', 'means': 'started' } },
          'message': { %s }
        }
        """
            .formatted(message);
    return Files.writeString(folder.resolve(name + ".json"), profile.replace('\'', '"'));
  }
}
