package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A key distribution center on loopback: Hadoop's MiniKdc. */
final class Kerberos implements AutoCloseable {

  /** The principal of all servers. */
  static final String PRINCIPAL = "PLANTED-service/localhost@EXAMPLE.COM";

  /** The principal of their web pages. */
  static final String WEB_PRINCIPAL = "HTTP/localhost@EXAMPLE.COM";

  private final Path directory;
  private final JavaProcess process;

  /** Starts it; returns when it has written the keytab. */
  Kerberos(Path directory) throws IOException {
    this.directory = Files.createDirectories(directory);
    var settings =
        Files.writeString(directory.resolve("kdc.properties"), "kdc.bind.address=localhost");
    process =
        new JavaCommand(directory)
            .main(
                Artifacts.classPath("minikdc", "org.apache.hadoop:hadoop-minikdc:3.4.2"),
                "org.apache.hadoop.minikdc.MiniKdc")
            .argument(directory.toString(), settings.toString(), keytab().toString())
            .argument(withoutRealm(PRINCIPAL), withoutRealm(WEB_PRINCIPAL))
            .start();
    process.awaitOnConsole("created keytab");
  }

  private static String withoutRealm(String principal) {
    return principal.substring(0, principal.indexOf('@'));
  }

  /** Has the keys of both principals. */
  Path keytab() {
    return directory.resolve("PLANTED.keytab");
  }

  /** The option that tells a JVM where this center is. */
  String option() {
    return "-Djava.security.krb5.conf=" + directory.resolve("krb5.conf");
  }

  @Override
  public void close() {
    process.close();
  }
}
