package dev.usagetelemetry.collector.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the recipe's download script with only the programs that an image of Java has. */
@Tag("full")
class DownloadScriptIT {

  private static final byte[] PAGE = "<html>Please sign in</html>\n".getBytes(UTF_8);

  @TempDir Path folder;

  private byte[] export;
  private byte[] support;

  @BeforeEach
  void prepare() throws IOException {
    export = zipOf("GHSA-jfh8-c2jp-5v3q.json");
    support = Files.readAllBytes(Path.of("src/test/resources/endoflife/full.json"));
    var programs = Files.createDirectory(folder.resolve("bin"));
    for (var name : List.of("curl", "grep", "mkdir", "mv", "rm", "tail", "tr")) {
      Files.createSymbolicLink(programs.resolve(name), Path.of("/usr/bin", name));
    }
  }

  @Test
  void a_download_that_is_not_what_it_should_be_leaves_the_last_file() throws Exception {
    assertThat(download(export, support)).isZero();
    var wrongPairs =
        List.of(
            List.of(PAGE, PAGE),
            List.of(new byte[0], new byte[0]),
            List.of(support, export),
            List.of(half(export), half(support)),
            List.of(zipOf("index.html"), "{\"error\": \"rate limit\"}".getBytes(UTF_8)));

    for (var wrong : wrongPairs) {
      assertThat(download(wrong.get(0), wrong.get(1))).isZero();

      assertThat(folder.resolve("printed"))
          .content()
          .contains("not a valid all.zip", "not a valid support.json");
      assertThat(folder.resolve("downloads/all.zip")).hasBinaryContent(export);
      assertThat(folder.resolve("downloads/support.json")).hasBinaryContent(support);
      assertThat(folder.resolve("downloads").toFile().list()).hasSize(2);
    }
  }

  @Test
  void it_fails_while_a_file_is_missing_but_keeps_the_other_one() throws Exception {
    assertThat(download(PAGE, support)).isOne();
    assertThat(folder.resolve("downloads/all.zip")).doesNotExist();

    assertThat(download(export, PAGE)).isZero();
  }

  @Test
  void a_newer_export_replaces_the_last_one() throws Exception {
    var newer = zipOf("GHSA-7rjr-3q55-vv33.json");
    assertThat(download(export, support)).isZero();

    assertThat(download(newer, support)).isZero();

    assertThat(folder.resolve("downloads/all.zip")).hasBinaryContent(newer);
  }

  /** Returns the script's exit status. Two files stand in for the two sites. */
  private int download(byte[] advisories, byte[] endsOfSupport) throws Exception {
    var script =
        new ProcessBuilder(
            "/bin/sh",
            "../docs/recipes/collector-download.sh",
            folder.resolve("downloads").toString());
    script.environment().put("PATH", folder.resolve("bin").toString());
    script.environment().put("ADVISORIES_URL", site("osv", advisories));
    script.environment().put("SUPPORT_URL", site("endoflife", endsOfSupport));
    script.redirectErrorStream(true).redirectOutput(folder.resolve("printed").toFile());
    return script.start().waitFor();
  }

  private String site(String name, byte[] answer) throws IOException {
    return Files.write(folder.resolve(name), answer).toUri().toString();
  }

  private static byte[] half(byte[] file) {
    return Arrays.copyOf(file, file.length / 2);
  }

  private static byte[] zipOf(String name) throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (var zip = new ZipOutputStream(bytes)) {
      zip.putNextEntry(new ZipEntry(name));
      zip.write("{}".getBytes(UTF_8));
    }
    return bytes.toByteArray();
  }
}
