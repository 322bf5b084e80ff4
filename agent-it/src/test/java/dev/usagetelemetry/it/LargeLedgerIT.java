package dev.usagetelemetry.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.process.JavaCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.HexFormat;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads large ledgers, and large files that are none, with a heap of 64 MB. */
@Tag("full")
class LargeLedgerIT {

  private static final int MIB = 1024 * 1024;

  @TempDir Path directory;
  private int entries;
  private String before = "0".repeat(64);

  @Test
  void verifies_a_ledger_of_100_mib() throws Exception {
    write("ledger", 100 * MIB);

    assertThat(run("verify")).contains(entries + " lines, starting with number 1", before);
  }

  @Test
  void shows_every_message_of_a_full_rotated_ledger_on_the_page() throws Exception {
    for (var age = 9; age >= 0; age--) {
      write(age == 0 ? "ledger" : "ledger." + age, MIB);
    }

    assertThat(run("view").lines().filter(line -> line.startsWith("<figure")).count())
        .isEqualTo(entries);
  }

  @ParameterizedTest
  @ValueSource(strings = {"\n", "{\n", "x"})
  void refuses_a_large_file_that_is_no_ledger(String piece) throws Exception {
    Files.writeString(directory.resolve("ledger"), piece.repeat(8 * MIB));

    assertThat(run("verify")).startsWith("The ledger is not intact: line ");
  }

  /** Writes the shortest entries that an agent can write, since they need the most memory. */
  private void write(String name, int bytes) throws Exception {
    var digest = MessageDigest.getInstance("SHA-256");
    try (var out = Files.newBufferedWriter(directory.resolve(name))) {
      for (var written = 0; written < bytes; ) {
        entries++;
        var line =
            """
            {"n":%s,"time":"%s","id":"%s","profile":"h2","message":{"uptime":"01:00:00"},\
            "outcome":"not sent: no endpoint","before":"%s"}\
            """
                .formatted(
                    entries, Instant.ofEpochSecond(entries * 7200L), UUID.randomUUID(), before);
        out.write(line + "\n");
        written += line.length() + 1;
        before = HexFormat.of().formatHex(digest.digest(line.getBytes(UTF_8)));
      }
    }
  }

  private String run(String action) throws Exception {
    return new JavaCommand(directory)
        .option("-Xmx64m")
        .jar(Built.agent(), "ledger", action, "ledger")
        .run()
        .out();
  }
}
