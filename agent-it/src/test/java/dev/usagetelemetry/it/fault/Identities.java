package dev.usagetelemetry.it.fault;

import dev.usagetelemetry.it.artifact.Built;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** Keys and certificates for endpoints, made by keytool. */
final class Identities {

  static final String NAME = "telemetry.example.test";
  static final String PASSWORD = "changeit";
  private static final String GOOD_NAMES = "SAN=ip:127.0.0.1,dns:" + NAME;

  private final Path folder;
  private final Path keys;

  /** An identity of the campaign. All are made once in a test JVM, when one is needed. */
  static Callable<SSLContext> of(String alias) {
    return () -> Made.ONCE.context(alias);
  }

  /** The options that make a JVM trust only their authority. */
  static String[] trust() {
    return new String[] {
      "-Djavax.net.ssl.trustStore=" + Made.ONCE.folder.resolve("trust.p12"),
      "-Djavax.net.ssl.trustStorePassword=" + PASSWORD
    };
  }

  private static final class Made {

    static final Identities ONCE = make();

    private static Identities make() {
      try {
        return new Identities(Folders.create());
      } catch (IOException | GeneralSecurityException notMade) {
        throw new IllegalStateException(notMade);
      }
    }
  }

  private Identities(Path folder) throws IOException, GeneralSecurityException {
    this.folder = folder;
    keys = folder.resolve("keys.p12");
    make("authority", "-ext", "bc:c");
    make("stranger", "-ext", "bc:c");
    make("good", "-signer", "authority", "-ext", GOOD_NAMES);
    make("expired", "-signer", "authority", "-ext", GOOD_NAMES, "-startdate", "-400d");
    make("early", "-signer", "authority", "-ext", GOOD_NAMES, "-startdate", "+400d");
    make("misnamed", "-signer", "authority", "-ext", "SAN=dns:elsewhere.example.com");
    make("nameless", "-signer", "authority");
    make("unknown", "-signer", "stranger", "-ext", GOOD_NAMES);
    make("alone", "-ext", GOOD_NAMES);
    make("unfit", "-signer", "authority", "-ext", GOOD_NAMES, "-ext", "eku=codeSigning");
    writeTrustStore();
  }

  /** The TLS context of a server that has only this identity. */
  private SSLContext context(String alias) throws IOException, GeneralSecurityException {
    var password = PASSWORD.toCharArray();
    var all = load();
    var one = KeyStore.getInstance("PKCS12");
    one.load(null, null);
    one.setKeyEntry(alias, all.getKey(alias, password), password, all.getCertificateChain(alias));
    var factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    factory.init(one, password);
    var context = SSLContext.getInstance("TLS");
    context.init(factory.getKeyManagers(), null, null);
    return context;
  }

  private KeyStore load() throws IOException, GeneralSecurityException {
    return KeyStore.getInstance(keys.toFile(), PASSWORD.toCharArray());
  }

  private void writeTrustStore() throws IOException, GeneralSecurityException {
    var trust = KeyStore.getInstance("PKCS12");
    trust.load(null, null);
    trust.setCertificateEntry("authority", load().getCertificate("authority"));
    try (var out = Files.newOutputStream(folder.resolve("trust.p12"))) {
      trust.store(out, PASSWORD.toCharArray());
    }
  }

  private void make(String alias, String... more) throws IOException {
    var arguments =
        new ArrayList<>(
            List.of("-genkeypair", "-alias", alias, "-keyalg", "EC", "-validity", "300"));
    arguments.addAll(List.of("-dname", "CN=" + alias, "-storetype", "PKCS12"));
    arguments.addAll(List.of("-keystore", keys.toString(), "-storepass", PASSWORD));
    arguments.addAll(Arrays.asList(more));
    Machine.run(
        folder, Built.jdk().resolve("bin/keytool").toString(), arguments.toArray(String[]::new));
  }
}
