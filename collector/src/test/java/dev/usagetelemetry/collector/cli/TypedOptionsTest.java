package dev.usagetelemetry.collector.cli;

import static dev.usagetelemetry.collector.BuiltInProducts.BUILT_IN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usagetelemetry.collector.schema.NamedSchema;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Tests that options out of bounds are refused in one line, before anything starts. */
class TypedOptionsTest {

  @TempDir Path folder;

  private String refusal(int status, String... words) {
    var printed = new StringWriter();
    var command = Main.commandLine().setErr(new PrintWriter(printed));
    assertThat(command.execute(words)).isEqualTo(status);
    assertThat(printed.toString()).hasLineCount(1);
    return printed.toString();
  }

  @ParameterizedTest
  @CsvSource({
    "--keep, P0D, a period of a day or more",
    "--keep, P-5D, a period of a day or more",
    "--keep, P1D-1D, a period of a day or more",
    "--keep, P1M-2M, a period of a day or more",
    "--keep, 90, a period of a day or more",
    "--port, 70000, a number from 0 to 65535",
    "--port, -1, a number from 0 to 65535",
    "--min-group, -5, a number of 0 or more",
    "--per-address, many, a number of 0 or more",
  })
  void aValueOutOfBoundsIsRefused(String option, String value, String allowed) {
    var data = folder.resolve("data");
    assertThat(refusal(2, "run", "--data", data.toString(), option + "=" + value))
        .contains(option)
        .contains("'" + value + "' is not " + allowed);
    assertThat(data).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource({"--with-tests, true", "--min-group=1, false"})
  void tests_are_in_the_shares_only_on_request(String option, boolean counted) throws Exception {
    var options = CommandLine.populateCommand(new FigureOptions(), option);
    assertThat(options.policy(BUILT_IN).withTests()).isEqualTo(counted);
  }

  @Test
  void aFileIsNoFolder() throws Exception {
    var file = Files.createFile(folder.resolve("file")).toString();
    assertThat(refusal(1, "run", "--data", file))
        .isEqualToNormalizingNewlines("run: " + file + " is not a folder\n");
  }

  @Test
  void a_folder_is_read_as_it_is_typed() {
    var home = System.getProperty("user.home");
    assertThat(new TypedPath().convert("~/messages")).isEqualTo(Path.of(home, "messages"));
    assertThat(new TypedPath().convert(" '/tmp/my messages' "))
        .isEqualTo(Path.of("/tmp/my messages"));
    assertThat(new TypedPath().convert("it's")).isEqualTo(Path.of("it's"));
  }

  @Test
  void a_folder_without_messages_is_refused_with_the_cause() throws Exception {
    var to = folder.resolve("page").toString();
    assertThat(refusal(1, "publish", "--data", folder + "/none", "--to", to))
        .contains("folder not found");
    assertThat(refusal(1, "query", "versions", "--data", folder.toString()))
        .contains("there are no messages yet");
    Files.createFile(folder.resolve("2026-12-22.parquet"));
    assertThat(refusal(1, "query", "versions", "--data", folder.toString()))
        .contains("name the folder that it is in");
  }

  @Test
  void an_empty_page_is_explained_and_has_the_fields_of_a_given_schema() throws Exception {
    var data = Files.createDirectory(folder.resolve("data"));
    var to = folder.resolve("page");
    var schema = "--schema=shop=target/classes/schemas/tomcat.json";

    assertThat(refusal(0, "publish", "--data=" + data, "--to=" + to, schema))
        .contains("the page is empty: no product has had 20 installations");
    assertThat(to.resolve("what-we-collect/shop.html")).content().contains("webApplications");
  }

  @Test
  void a_product_is_known_by_its_id_and_its_name() {
    assertThat(refusal(1, "fleet", "--products", "Apache Kafka,kafak", "--to", folder.toString()))
        .contains("there is no product kafak, only activemq,");
  }

  @Test
  void aSchemaNamesItsProduct() throws Exception {
    var schema = Files.writeString(folder.resolve("schema.json"), "{}").toString();
    var data = folder.resolve("data").toString();
    assertThat(refusal(1, "run", "--data", data, "--schema", schema))
        .contains("does not name its product", "my-server=");
    assertThat(refusal(1, "run", "--data", data, "--schema", "hsqldb=" + schema))
        .contains("is not a message schema: it has no \"properties\"");
    Files.write(Path.of(schema), new byte[(16 << 20) + 1]);
    assertThat(refusal(1, "run", "--data", data, "--schema", "hsqldb=" + schema))
        .contains("schema.json is larger than 16 MiB");
    assertThat(refusal(1, "run", "--data", data, "--schema", folder + "/none.json"))
        .contains("none.json does not exist");
  }

  @ParameterizedTest
  @ValueSource(strings = {"shop=~/mine.json", "shop='~/mine.json'", " \"shop=~/mine.json\""})
  void the_file_after_a_product_is_read_like_any_other_path(String typed) {
    assertThat(CommandLine.populateCommand(new ProductOptions(), "--schema", typed).schemas())
        .containsExactly(
            new NamedSchema("shop", Path.of(System.getProperty("user.home"), "mine.json")));
  }

  @Test
  void a_password_needs_https_unless_it_stays_on_this_machine() {
    var options = CommandLine.populateCommand(new SearchOptions(), "--user=telemetry-store");
    assertThatThrownBy(() -> options.cluster("opensearch:http://192.0.2.1:9200"))
        .hasMessage("use https to send a password to another machine");
    assertThatThrownBy(() -> options.cluster("opensearch:http://127.0.0.1:9200"))
        .hasMessageContaining("in COLLECTOR_OPENSEARCH_PASSWORD");
  }

  @ParameterizedTest
  @CsvSource({
    "--data=messages --own-fleet, --own-fleet needs --port and --data",
    "--data=messages --bind=127.0.0.1, --bind needs --port",
    "--to=opensearch:http://127.0.0.1:1 --port=0 --products=kafka, --products needs --port and --data"
  })
  void a_store_refuses_an_option_that_would_have_no_effect(String options, String line) {
    assertThat(refusal(2, ("store --from=kafka:127.0.0.1:1/telemetry " + options).split(" ")))
        .contains(line);
  }
}
