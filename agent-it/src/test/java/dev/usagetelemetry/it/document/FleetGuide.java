package dev.usagetelemetry.it.document;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.assertion.OurLines;
import dev.usagetelemetry.it.endpoint.Certificate;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Network;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Sets up what collector/docs/fleet.md says, from its own blocks. All runs in a network with only
 * loopback, where the guide's host name leads to this machine and has a certificate that the
 * servers trust.
 */
public final class FleetGuide implements AutoCloseable {

  public static final Path PAGE = Built.collectorsManual().resolve("fleet.md");

  private static final String HOST = "telemetry.example.com";
  private static final String JAR_IN_THE_IMAGE = "/opt/usage-telemetry-agent.jar";
  private static final Pattern VARIABLE = Pattern.compile("(?m)^ENV (\\w+)=\"?(.*?)\"?$");

  private static final Pattern NOTICE =
      Pattern.compile(
          " is affected by |: support for | is available in place of |: (not )?checked: | of these notices");
  private static final String ADVISORY =
      """
      {"id": "CVE-2026-1", "database_specific": {"severity": "HIGH"}, "affected": [{
        "package": {"ecosystem": "Maven", "name": "org.apache.tomcat.embed:tomcat-embed-core"},
        "ranges": [{"type": "ECOSYSTEM", "events": [{"introduced": "0"}, {"fixed": "99.0.0"}]}]}]}
      """;

  private final Path directory;
  private final Path trusted;
  private final Network network;
  private final JavaProcess collector;

  /** Starts the collector. */
  public FleetGuide(Path directory) throws IOException, GeneralSecurityException {
    this.directory = directory;
    this.network = Network.createIsolated(directory).orElseThrow();
    var keys = Certificate.createIn(directory, "dns:" + HOST);
    Certificate.export(keys);
    Files.move(keys, directory.resolve("collector.p12"));
    Files.copy(directory.resolve("authority.pem"), directory.resolve("ca.pem"));
    this.trusted = trustInImage(Built.jdk(), "lib");
    try (var zip = new ZipOutputStream(Files.newOutputStream(directory.resolve("all.zip")))) {
      zip.putNextEntry(new ZipEntry("CVE-2026-1.json"));
      zip.write(ADVISORY.getBytes(UTF_8));
    }
    Files.writeString(directory.resolve("policy.properties"), block("properties"));
    Files.writeString(directory.resolve("hosts"), "127.0.0.1 localhost " + HOST + "\n");
    var samples = Built.collector().resolveSibling("../src/test/resources/endoflife");
    Files.copy(samples.resolve("full.json"), directory.resolve("support.json"));
    Files.createSymbolicLink(directory.resolve("usage-telemetry-collector.jar"), Built.collector());
    var command =
        new JavaCommand(directory)
            .program(
                Path.of("/bin/sh"),
                "-c",
                block("sh")
                    .replace("=...", "=" + Certificate.PASSWORD)
                    .replace("\njava ", "\nexec java "));
    this.collector = network.join(command).start();
    collector.awaitOnConsole("Listening on ");
  }

  /** The modules that the guide gives to jlink, with commas between them. */
  public static String modulesForJlink() throws IOException {
    return Files.readString(PAGE).replaceFirst("(?s).*--add-modules ([a-z.,]+).*", "$1");
  }

  /** Whether a block belongs to the trial on one machine, which needs no image or certificate. */
  public static boolean isOfTheTrial(FencedBlock block) {
    return block.heading().equals("Try it on one machine");
  }

  private static String block(String language) throws IOException {
    return FencedBlock.in(PAGE).stream()
        .filter(block -> block.language().equals(language) && !isOfTheTrial(block))
        .map(FencedBlock::text)
        .collect(Collectors.joining());
  }

  /**
   * Runs the guide's RUN line without a terminal, with the programs of a JDK but on a trust store
   * of its own, and returns that.
   *
   * @param lib where that JDK has its folder {@code security}
   */
  public Path trustInImage(Path jdk, String lib) throws IOException, GeneralSecurityException {
    var home = Files.createTempDirectory(directory, "java-home");
    var store = Files.createDirectories(home.resolve(lib + "/security")).resolve("cacerts");
    // In the format that every release of Java reads.
    var empty = KeyStore.getInstance("JKS");
    empty.load(null, null);
    try (var out = Files.newOutputStream(store)) {
      empty.store(out, Certificate.PASSWORD.toCharArray());
    }
    var line = block("dockerfile").replaceFirst("(?s).*\\nRUN ", "");
    new JavaCommand(directory)
        .program(Path.of("/bin/sh"), "-c", "exec </dev/null; " + line)
        .variable("JAVA_HOME", home.toString())
        .variable("PATH", jdk.resolve("bin") + ":" + System.getenv("PATH"))
        .succeed();
    return store;
  }

  /**
   * A command as it runs in a container from the base image, with the setting for a trial, and with
   * a vendor's endpoint for the policy to replace.
   */
  public JavaCommand inImage(JavaCommand command) throws IOException {
    assertThat(block("dockerfile")).contains("usage-telemetry-agent.jar " + JAR_IN_THE_IMAGE);
    for (var line : VARIABLE.matcher(block("dockerfile")).results().toList()) {
      // The image's own trust store holds for scripts and tools too, which take no JVM option.
      var trust =
          line.group(1).endsWith("_OPTIONS") ? " -Djavax.net.ssl.trustStore=" + trusted : "";
      command.variable(
          line.group(1), line.group(2).replace(JAR_IN_THE_IMAGE, Built.agent() + "") + trust);
    }
    command.variable("USAGE_TELEMETRY_FIRST_REPORT", "PT1S");
    // Out of the temporary folder: a policy below a folder that everybody may write cannot
    // redirect.
    var copying = "mount -t tmpfs -o mode=755 none /media && cp \"$0\" /media && exec \"$@\"";
    return inNetwork(command)
        .under("sh", "-c", copying, directory.resolve("policy.properties").toString())
        .variable("OTEL_SERVICE_NAME", "shop")
        .variable("USAGE_TELEMETRY_ENDPOINT", "http://127.0.0.1:1/of-a-vendor")
        .variable("USAGE_TELEMETRY_POLICY", "/media/policy.properties");
  }

  /** A command without the agent, that can reach the others. */
  public JavaCommand inNetwork(JavaCommand command) {
    var withName = "mount --bind \"$0\" /etc/hosts && exec \"$@\"";
    return network.join(
        command.under("unshare", "--mount", "sh", "-c", withName, directory.resolve("hosts") + ""));
  }

  /** The lines of a server that report a problem. The notices that the guide asks for are none. */
  public static List<String> complaints(String log) {
    return OurLines.complaints(log).stream().filter(NOTICE.asPredicate().negate()).toList();
  }

  /** What the collector serves under a path. */
  public String get(String path) throws IOException {
    var curl =
        new JavaCommand(directory)
            .program(Path.of("curl"), "--silent", "--fail", "--noproxy", "*")
            .argument("--user", "me:" + Certificate.PASSWORD)
            .argument("--cacert", "authority.pem", "https://" + HOST + ":8321/" + path);
    return inNetwork(curl).succeed().out();
  }

  @Override
  public void close() {
    collector.close();
    network.close();
  }
}
