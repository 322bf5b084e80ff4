package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.endpoint.Certificate;
import dev.usagetelemetry.it.host.EventStore;
import dev.usagetelemetry.it.process.Wait;
import java.io.File;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.jar.JarFile;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server with Bouncy Castle's FIPS providers in place of the JDK's TLS. */
class FipsIT {

  private static final String PROVIDERS =
      """
      security.provider.1=org.bouncycastle.jcajce.provider.BouncyCastleFipsProvider
      security.provider.2=org.bouncycastle.jsse.provider.BouncyCastleJsseProvider fips:BCFIPS
      security.provider.3=SUN
      security.provider.4=
      ssl.KeyManagerFactory.algorithm=PKIX
      ssl.TrustManagerFactory.algorithm=PKIX
      """;

  @TempDir Path directory;

  @Test
  void an_untrusted_certificate_is_called_so() throws Exception {
    var providers =
        Artifacts.classPath(
            "bouncy-castle-fips",
            "org.bouncycastle:bc-fips:2.1.2",
            "org.bouncycastle:bctls-fips:2.1.22");
    var store = Built.jar("event-store.jar");
    var endpoint = endpoint();
    try (var jar = new JarFile(store.toFile());
        var process =
            new EventStore(directory)
                .command(
                    EventStore.settings(
                        ",console=always,endpoint=https://127.0.0.1:"
                            + endpoint.getAddress().getPort()))
                .option(
                    "-Djava.security.properties="
                        + Files.writeString(directory.resolve("java.security"), PROVIDERS))
                .main(
                    store + File.pathSeparator + providers,
                    jar.getManifest().getMainAttributes().getValue("Main-Class"),
                    "--db=" + directory.resolve("db"))
                .start()) {
      Wait.until("a failure", () -> process.console().contains("could not be sent"));

      assertThat(process.console() + new EventStore(directory).log())
          .contains("org.bouncycastle.jsse", "certificate not trusted");
    } finally {
      endpoint.stop(0);
    }
  }

  private HttpsServer endpoint() throws Exception {
    var password = Certificate.PASSWORD.toCharArray();
    var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(KeyStore.getInstance(Certificate.createIn(directory).toFile(), password), password);
    var tls = SSLContext.getInstance("TLS");
    tls.init(keys.getKeyManagers(), null, null);
    var server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(tls));
    server.start();
    return server;
  }
}
