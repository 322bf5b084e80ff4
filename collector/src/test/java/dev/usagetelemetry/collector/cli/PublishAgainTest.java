package dev.usagetelemetry.collector.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A vendor publishes into a folder that has the files of an earlier run. */
class PublishAgainTest {

  private static final String ADVISORY =
      """
      {"id": "ACME-2026-1", "database_specific": {"severity": "high"},
       "affected": [{"package": {"ecosystem": "Maven", "name": "com.h2database:h2"},
         "ranges": [{"type": "ECOSYSTEM", "events": [{"introduced": "0"}, {"fixed": "9.0.0"}]}]}]}
      """;

  @TempDir Path folder;
  private Path site;

  @BeforeEach
  void publishEverything() throws IOException {
    site = folder.resolve("site");
    Files.createDirectory(folder.resolve("data"));
    publish(
        "--schema=" + write("shop.json", "{\"properties\": {\"version\": {\"type\": \"string\"}}}"),
        "--versions=" + write("versions.txt", "shop 1.0.0 2020-01-01 2021-01-01"),
        "--advisories=" + write("advisory.json", ADVISORY));
    assertThat(files())
        .contains("what-we-collect/shop.html", "notices/shop.json", "notices/h2.json");
  }

  @Test
  void the_files_of_a_product_and_of_an_advisory_that_have_gone_are_removed() throws IOException {
    publish();

    assertThat(files())
        .containsOnly("index.html", "figures.json", "figures.txt", ".published-files");
  }

  @Test
  void files_of_others_stay() throws IOException {
    write("site/CNAME", "example.org");
    write("site/what-we-collect/kafka.html", "<p>Our own list</p>");
    write("site/notices/other.json", "{\"product\":\"other\",\"advisories\":[]}\n");
    write("site/notices/tomcat.json", "{\n  \"product\": \"tomcat\"\n}\n");

    publish();

    assertThat(files())
        .contains(
            "CNAME", "what-we-collect/kafka.html", "notices/other.json", "notices/tomcat.json");
  }

  @Test
  void copies_of_our_files_and_files_that_somebody_has_changed_stay() throws IOException {
    var list = Files.readString(site.resolve("what-we-collect/shop.html"));
    write("site/what-we-collect/shop-4.3.html", list);
    write("site/what-we-collect/shop.de.html", list.replace("Meaning", "Bedeutung"));
    write("site/notices/h2.json", "{\"product\":\"h2\",\"advisories\":[]}\n");

    publish();
    write("site/notices/kafka.json", "{\"product\":\"kafka\",\"advisories\":[]}\n");
    publish();

    assertThat(files())
        .filteredOn(name -> name.contains("/"))
        .containsOnly(
            "what-we-collect/shop-4.3.html",
            "what-we-collect/shop.de.html",
            "notices/h2.json",
            "notices/kafka.json");
  }

  @Test
  void without_a_record_nothing_is_removed() throws IOException {
    Files.delete(site.resolve(".published-files"));

    publish();

    assertThat(files()).contains("what-we-collect/shop.html", "notices/shop.json");
  }

  private Path write(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text);
  }

  private void publish(String... options) {
    var command = Stream.of("publish", "--data=" + folder.resolve("data"), "--to=" + site);
    var words = Stream.concat(command, Stream.of(options)).toArray(String[]::new);
    assertThat(Main.commandLine().setErr(new PrintWriter(Writer.nullWriter())).execute(words))
        .isZero();
  }

  private List<String> files() throws IOException {
    try (var files = Files.walk(site)) {
      return files
          .filter(Files::isRegularFile)
          .map(file -> site.relativize(file).toString().replace('\\', '/'))
          .toList();
    }
  }
}
