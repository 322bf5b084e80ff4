package dev.usagetelemetry.it;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** A certificate for servers with TLS. */
public final class Certificate {

  public static final String PASSWORD = "changeit";

  private Certificate() {}

  /** Creates a PKCS #12 key store with a self-signed certificate. */
  public static Path createIn(Path directory) throws IOException {
    var file = directory.resolve("PLANTED-keys.p12");
    new JavaCommand(directory)
        .program(Built.jdk().resolve("bin/keytool"), "-genkeypair", "-keyalg", "EC")
        .argument("-alias", "x", "-dname", "CN=PLANTED-host", "-ext", "SAN=ip:127.0.0.1")
        .argument("-storetype", "PKCS12", "-keystore", file.toString())
        .argument("-storepass", PASSWORD)
        .succeed(Duration.ofSeconds(30));
    return file;
  }
}
