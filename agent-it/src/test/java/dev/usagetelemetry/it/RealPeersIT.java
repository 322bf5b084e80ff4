package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.document.FleetGuide;
import dev.usagetelemetry.it.endpoint.Nginx;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.EmbeddedServer;
import dev.usagetelemetry.it.host.EventStore;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Jdk;
import dev.usagetelemetry.it.process.Ports;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends through the servers that stand between an agent and an endpoint: Debian's nginx, tinyproxy
 * and haproxy, each on loopback.
 */
@Tag("full")
class RealPeersIT {

  private static final String PASSWORD = "changeit";

  @TempDir Path directory;

  private int port;
  private int proxyPort;

  @BeforeEach
  void choosePorts() {
    var ports = Ports.free(2);
    port = ports.get(0);
    proxyPort = ports.get(1);
  }

  /** The first host of the server has another certificate. */
  @Test
  void nginx_chooses_a_virtual_host_whose_name_has_an_underscore() throws Exception {
    certificate("other", "DNS:other.example");
    certificate("ours", "DNS:telemetry_svc.example");
    var hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.1 telemetry_svc.example\n");
    try (var nginx =
            Nginx.start(
                directory,
                virtualHost("other", "_"),
                virtualHost("ours", "telemetry_svc.example"));
        var server =
            send(
                "https://telemetry_svc.example:" + port + "/t",
                command -> command.option("-Djdk.net.hosts.file=" + hosts))) {
      awaitSent(server, nginx);
      Wait.until(
          "nginx logs after it answers", () -> Files.size(directory.resolve("access.log")) > 0);
      assertThat(directory.resolve("access.log")).content().startsWith("telemetry_svc.example 204");
    }
  }

  /** 0.0.0.0 leads to this machine, but is not one of the names that never use a proxy. */
  @Test
  void tinyproxy_opens_a_tunnel_for_a_name_and_a_password() throws Exception {
    certificate("ours", "IP:0.0.0.0");
    var configuration =
        Files.writeString(
            directory.resolve("tinyproxy.conf"),
            """
            Port %s
            Listen 127.0.0.1
            Timeout 60
            LogFile "%s"
            LogLevel Connect
            ConnectPort %s
            BasicAuth bob p4ss
            """
                .formatted(proxyPort, directory.resolve("tinyproxy.log"), port));
    try (var nginx = Nginx.start(directory, virtualHost("ours", "_"));
        var tinyproxy = run("/usr/bin/tinyproxy", "-d", "-c", configuration.toString());
        var server =
            send(
                "https://0.0.0.0:" + port + "/t",
                command ->
                    command.variable("https_proxy", "http://bob:p4ss@127.0.0.1:" + proxyPort))) {
      awaitSent(server, nginx);
      assertThat(tinyproxy.isAlive()).isTrue();
      assertThat(directory.resolve("tinyproxy.log")).content().contains("CONNECT 0.0.0.0:" + port);
    }
  }

  @Test
  void haproxy_passes_a_message_on() throws Exception {
    try (var receiver = new Receiver()) {
      var behind = receiver.url().replaceAll("http://|/telemetry", "");
      var configuration =
          Files.writeString(
              directory.resolve("haproxy.cfg"),
              """
              defaults
                mode http
                timeout connect 5s
                timeout client 10s
                timeout server 10s
              frontend messages
                bind 127.0.0.1:%s
                default_backend receiver
              backend receiver
                server one %s
              """
                  .formatted(port, behind));
      try (var haproxy = run("/usr/sbin/haproxy", "-db", "-f", configuration.toString());
          var server = send("http://127.0.0.1:" + port + "/t", command -> command)) {
        awaitSent(server, haproxy);
        assertThat(receiver.awaitAny().at("/version").asString())
            .startsWith(EmbeddedServer.VERSION);
      }
    }
  }

  /** It completes the handshake, and then answers with the status 400. */
  @Test
  void the_log_says_that_nginx_demands_a_client_certificate() throws Exception {
    certificate("ours", "IP:127.0.0.1");
    var demanding =
        virtualHost("ours", "_")
            .replace(
                "location",
                "ssl_verify_client on; ssl_client_certificate %s/ours.pem; location"
                    .formatted(directory));
    try (var nginx = Nginx.start(directory, demanding);
        var server = send("https://127.0.0.1:" + port + "/t", command -> command)) {
      server.awaitOnConsole("could not be sent");

      assertThat(server.console())
          .as(nginx.console())
          .containsPattern("could not be sent: .*asked for a client certificate");
    }
  }

  /** Since Java 22, the curves are in java.base. */
  @Test
  @Tag("any-jdk")
  void
      an_image_from_jlink_reaches_nginx_with_the_modules_of_the_guide_and_else_names_the_missing_one()
          throws Exception {
    certificate("ours", "IP:127.0.0.1");
    var modules = FleetGuide.modulesForJlink();
    var endpoint = "https://127.0.0.1:" + port + "/t";
    try (var nginx = Nginx.start(directory, virtualHost("ours", "_"))) {
      try (var server = storeOn(image("whole", modules), endpoint)) {
        awaitSent(server, nginx);
      }
      try (var server = storeOn(image("small", modules.replace(",jdk.crypto.ec", "")), endpoint)) {
        server.awaitOnConsole("could not be sent");

        assertThat(server.console()).containsPattern("could not be sent: .*jdk.crypto.ec");
      }
    }
  }

  /** The event store itself needs java.logging. */
  private Path image(String name, String modules) throws IOException {
    var image = directory.resolve(name);
    new JavaCommand(directory)
        .program(Jdk.required(17).resolve("bin/jlink"), "--output", image.toString())
        .argument("--add-modules", modules + ",java.logging")
        .succeed();
    return image;
  }

  private JavaProcess storeOn(Path image, String endpoint) throws IOException {
    var store = new EventStore(Files.createTempDirectory(directory, "store"));
    return store.start(
        trusting(
            store.command(EventStore.settings(",endpoint=" + endpoint)).on(image).keepingLedger()));
  }

  private JavaCommand trusting(JavaCommand command) {
    return command.option(
        "-Djavax.net.ssl.trustStore=" + directory.resolve("trusted.p12"),
        "-Djavax.net.ssl.trustStorePassword=" + PASSWORD);
  }

  private JavaProcess send(String endpoint, UnaryOperator<JavaCommand> addition)
      throws IOException {
    var server = new EmbeddedServer(directory.resolve("server"));
    var command = server.command("first-report=PT2S,interval=PT2S,endpoint=" + endpoint);
    return server.start(addition.apply(trusting(command)));
  }

  private static void awaitSent(JavaProcess server, JavaProcess peer) {
    Wait.until(
        "a sent message, or an end of " + peer.console(),
        () -> Files.readString(server.ledger()).contains("\"outcome\":\"sent\""));
  }

  private JavaProcess run(String program, String... arguments) throws IOException {
    return new JavaCommand(directory).program(Path.of(program), arguments).start();
  }

  private String virtualHost(String certificate, String name) {
    return """
    server {
      listen 127.0.0.1:%1$s ssl;
      server_name %2$s;
      ssl_certificate %3$s/%4$s.pem;
      ssl_certificate_key %3$s/%4$s.key;
      location / { return 204; }
    }
    """
        .formatted(port, name, directory, certificate);
  }

  /** Self-signed, and trusted by the server's JVM. */
  private void certificate(String name, String alternativeName) throws IOException {
    var pem = directory.resolve(name + ".pem").toString();
    new JavaCommand(directory)
        .program(Path.of("/usr/bin/openssl"), "req", "-x509", "-nodes", "-days", "2")
        .argument("-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1")
        .argument("-subj", "/CN=test", "-addext", "subjectAltName=" + alternativeName)
        .argument("-keyout", directory.resolve(name + ".key").toString(), "-out", pem)
        .succeed();
    new JavaCommand(directory)
        .program(Built.jdk().resolve("bin/keytool"), "-importcert", "-noprompt")
        .argument("-alias", name, "-file", pem, "-storepass", PASSWORD)
        .argument("-keystore", directory.resolve("trusted.p12").toString())
        .succeed();
  }
}
