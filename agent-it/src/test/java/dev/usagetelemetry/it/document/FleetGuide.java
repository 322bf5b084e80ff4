package dev.usagetelemetry.it.document;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.endpoint.Certificate;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Network;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.regex.Pattern;

/**
 * Sets up what docs/fleet.md says, from its own blocks. All runs in a network with only loopback,
 * where the guide's host name leads to this machine and has a certificate that the servers trust.
 */
public final class FleetGuide implements AutoCloseable {

  public static final Path PAGE = Built.documents().resolve("fleet.md");

  private static final String HOST = "telemetry.example.com";
  private static final String JAR_IN_THE_IMAGE = "/opt/usage-telemetry-agent.jar";
  private static final Pattern VARIABLE = Pattern.compile("(?m)^ENV (\\w+)=\"?(.*?)\"?$");

  private final Path directory;
  private final Network network;
  private final JavaProcess collector;

  /** Starts the collector. */
  public FleetGuide(Path directory) throws IOException, GeneralSecurityException {
    this.directory = directory;
    this.network = Network.createIsolated(directory).orElseThrow();
    var keys = Certificate.createIn(directory, "dns:" + HOST);
    Certificate.export(keys);
    Files.move(keys, directory.resolve("collector.p12"));
    new JavaCommand(directory)
        .program(Built.jdk().resolve("bin/keytool"), "-importcert", "-noprompt")
        // In the format that every release of Java reads.
        .argument("-file", "authority.pem", "-keystore", "trusted.jks", "-storetype", "JKS")
        .argument("-storepass", Certificate.PASSWORD)
        .succeed();
    Files.writeString(directory.resolve("hosts"), "127.0.0.1 localhost " + HOST + "\n");
    var samples = Built.collector().resolveSibling("../src/test/resources/endoflife");
    Files.copy(samples.resolve("full.json"), directory.resolve("support.json"));
    Files.createSymbolicLink(directory.resolve("usage-telemetry-collector.jar"), Built.collector());
    var command =
        new JavaCommand(directory).program(Path.of("/bin/sh"), "-c", "exec env " + block("sh"));
    this.collector = network.join(command).start();
    collector.awaitOnConsole("Listening on ");
  }

  private static String block(String language) throws IOException {
    return FencedBlock.in(PAGE).stream()
        .filter(block -> block.language().equals(language))
        .findFirst()
        .orElseThrow()
        .text();
  }

  /** A command as it runs in a container from the base image, with the setting for a trial. */
  public JavaCommand inImage(JavaCommand command) throws IOException {
    assertThat(block("dockerfile")).contains("usage-telemetry-agent.jar " + JAR_IN_THE_IMAGE);
    for (var line : VARIABLE.matcher(block("dockerfile")).results().toList()) {
      command.variable(line.group(1), line.group(2).replace(JAR_IN_THE_IMAGE, Built.agent() + ""));
    }
    command
        .variable("USAGE_TELEMETRY_FIRST_REPORT", "PT1S")
        .variable(
            "_JAVA_OPTIONS", "-Djavax.net.ssl.trustStore=" + directory.resolve("trusted.jks"));
    return inNetwork(command);
  }

  /** The same with the guide's policy, for a server whose own settings name another endpoint. */
  public JavaCommand inImageWithPolicy(JavaCommand command) throws IOException {
    var policy = Files.writeString(directory.resolve("policy.properties"), block("properties"));
    // Out of the temporary folder: a policy below a folder that everybody may write cannot
    // redirect.
    var copying = "mount -t tmpfs -o mode=755 none /media && cp \"$0\" /media && exec \"$@\"";
    return inImage(command)
        .under("sh", "-c", copying, policy.toString())
        .variable("USAGE_TELEMETRY_ENDPOINT", "http://127.0.0.1:1/of-a-vendor")
        .variable("USAGE_TELEMETRY_POLICY", "/media/policy.properties");
  }

  /** A command without the agent, that can reach the others. */
  public JavaCommand inNetwork(JavaCommand command) {
    var withName = "mount --bind \"$0\" /etc/hosts && exec \"$@\"";
    return network.join(
        command.under("unshare", "--mount", "sh", "-c", withName, directory.resolve("hosts") + ""));
  }

  /** What the collector serves under a path. */
  public String get(String path) throws IOException {
    var curl =
        new JavaCommand(directory)
            .program(Path.of("curl"), "--silent", "--fail", "--noproxy", "*")
            .argument("--cacert", "authority.pem", "https://" + HOST + ":8321/" + path);
    return inNetwork(curl).succeed().out();
  }

  @Override
  public void close() {
    collector.close();
    network.close();
  }
}
