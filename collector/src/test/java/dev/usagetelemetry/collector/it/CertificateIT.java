package dev.usagetelemetry.collector.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a renewed certificate needs no restart. */
@Tag("full")
class CertificateIT {

  private static final String PASSWORD = "changeit";
  private static final String KEYTOOL = System.getProperty("java.home") + "/bin/keytool";

  @TempDir Path temporary;

  @Test
  void aReplacedFileIsUsed() throws Exception {
    var keys = keyStore("first");
    try (var collector =
        RunningCollector.start(
            List.of("COLLECTOR_KEYSTORE_PASSWORD=" + PASSWORD),
            temporary.resolve("data"),
            "--tls",
            keys.toString())) {
      assertThat(certificate(collector.port())).contains("CN=first");
      Files.move(keyStore("second"), keys, StandardCopyOption.ATOMIC_MOVE);
      await()
          .atMost(Duration.ofMinutes(2))
          .pollInterval(Duration.ofSeconds(2))
          .until(() -> certificate(collector.port()).contains("CN=second"));
    }
  }

  private Path keyStore(String name) throws IOException, InterruptedException {
    var file = temporary.resolve(name + ".p12");
    var command = new ArrayList<>(List.of(KEYTOOL, "-genkeypair", "-alias", name, "-keyalg", "EC"));
    command.addAll(List.of("-dname", "CN=" + name, "-storetype", "PKCS12"));
    command.addAll(List.of("-storepass", PASSWORD, "-keystore", file.toString()));
    assertThat(new ProcessBuilder(command).inheritIO().start().waitFor()).isZero();
    return file;
  }

  /** The certificate that a new connection gets, in words. */
  private static String certificate(int port) throws IOException {
    var printing = new ProcessBuilder(KEYTOOL, "-printcert", "-sslserver", "127.0.0.1:" + port);
    return new String(printing.start().getInputStream().readAllBytes(), UTF_8);
  }
}
