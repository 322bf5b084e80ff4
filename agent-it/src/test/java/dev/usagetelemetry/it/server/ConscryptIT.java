package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.endpoint.Certificate;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.process.ClientSources;
import dev.usagetelemetry.it.process.JavaCommand;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server that has made Conscrypt its first security provider. */
class ConscryptIT {

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"collector.test", "collector", "my_collector.example.test"})
  void a_message_arrives_over_https(String host) throws Exception {
    var jars = Artifacts.classPath("conscrypt", "org.conscrypt:conscrypt-openjdk-uber:2.5.2");
    var classes =
        ClientSources.compile(
            Built.jdk(), jars, "shop/ConscryptShop.java", directory.resolve("classes"));
    // The JDK's keytool writes no name with an underscore, but a wildcard covers one.
    var keys =
        Certificate.createIn(directory, "dns:collector.test,dns:collector,dns:*.example.test");
    var hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.1 localhost " + host);
    try (var receiver = Receiver.overTls(keys);
        var shop =
            new JavaCommand(directory)
                .option("-Djdk.net.hosts.file=" + hosts, "-Djavax.net.ssl.trustStore=" + keys)
                .option("-Djavax.net.ssl.trustStorePassword=" + Certificate.PASSWORD)
                .agent(
                    "product=Shop,company=Example,first-report=1s,endpoint="
                        + receiver.url().replace("127.0.0.1", host))
                .main(classes + File.pathSeparator + jars, "planted.ConscryptShop")
                .start()) {
      receiver.awaitAny();

      assertThat(shop.console()).contains("TLS comes from Conscrypt");
    }
  }
}
