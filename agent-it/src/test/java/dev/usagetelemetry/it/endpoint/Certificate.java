package dev.usagetelemetry.it.endpoint;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.process.JavaCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;

/** A certificate for servers with TLS. */
public final class Certificate {

  public static final String PASSWORD = "changeit";

  private Certificate() {}

  /** Creates a PKCS #12 key store with a self-signed certificate. */
  public static Path createIn(Path directory) throws IOException {
    return createIn(directory, "ip:127.0.0.1");
  }

  /** The same for another name, such as {@code dns:example.com}. */
  public static Path createIn(Path directory, String name) throws IOException {
    var file = directory.resolve("PLANTED-keys.p12");
    new JavaCommand(directory)
        .program(Built.jdk().resolve("bin/keytool"), "-genkeypair", "-keyalg", "EC")
        .argument("-alias", "x", "-dname", "CN=PLANTED-host", "-ext", "SAN=" + name)
        .argument("-storetype", "PKCS12", "-keystore", file.toString())
        .argument("-storepass", PASSWORD)
        .succeed();
    return file;
  }

  /** Writes {@code authority.pem} and {@code key.pem} beside such a key store, and returns it. */
  public static KeyStore export(Path file) throws IOException, GeneralSecurityException {
    var password = PASSWORD.toCharArray();
    var keys = KeyStore.getInstance(file.toFile(), password);
    pem(file.resolveSibling("authority.pem"), "CERTIFICATE", keys.getCertificate("x").getEncoded());
    pem(file.resolveSibling("key.pem"), "PRIVATE KEY", keys.getKey("x", password).getEncoded());
    return keys;
  }

  private static void pem(Path file, String what, byte[] bytes) throws IOException {
    var text = Base64.getMimeEncoder().encodeToString(bytes);
    Files.writeString(
        file, "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n".formatted(what, text));
  }
}
