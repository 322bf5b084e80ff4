package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.host.RealServer;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Programs with Pekko HTTP, built for either Scala. */
class PekkoHttpIT extends ServerTrial<EmbeddedProgram> {

  private static final String ID = "pekko-http";
  private static final String HTTP2 = "pekko.http.server.preview.enable-http2=on";

  PekkoHttpIT() {
    super(ID, "alone", 1, (run, directory) -> new EmbeddedProgram(ID, run, directory));
  }

  @Override
  void use(RunningServer<EmbeddedProgram> node) throws Exception {
    node.server().user(0).send("GET", "/PLANTED/second");
    node.awaitNext("{configuration: {insecure: false, maxConnections: 2000}}");
  }

  @ParameterizedTest
  @MethodSource("runs")
  void the_build_for_scala_3_reports_the_same(Run run) throws Exception {
    assertFollowsItsUsers(forScala3(run));
  }

  @ParameterizedTest
  @MethodSource("runs")
  void tls_is_also_seen_under_http_2(Run run) throws Exception {
    assertFollowsUnderHttp2(server(run, directory.resolve("scala-2")));
    assertFollowsUnderHttp2(forScala3(run));
  }

  @Test
  void the_netty_of_classic_remoting_starts_first_and_is_only_a_part() throws Exception {
    assertReports(
        server(newest(), directory)
            .with(
                "pekko.actor.provider=remote",
                "pekko.remote.artery.enabled=off",
                "pekko.remote.classic.netty.tcp{hostname=\"127.0.0.1\",port=0}"),
        "{configuration: {pekkoVersion: '1.1.3'}, components: {netty: '4.1.116.Final'}}");
  }

  private void assertFollowsUnderHttp2(EmbeddedProgram program) throws Exception {
    try (var node = RunningServer.start(program.with(HTTP2))) {
      node.awaitNext("{configuration: {insecure: true, enableHttp2: true, maxConnections: 1024}}");
      use(node);
      node.assertNothingLeftOutOrLeaked();
    }
  }

  private EmbeddedProgram forScala3(Run run) throws IOException {
    var libraries =
        Artifacts.folder(
            "pekko-http-scala-3-" + run.version(),
            "org.apache.pekko:pekko-http_3:" + run.version(),
            "org.apache.pekko:pekko-stream_3:1.1.3");
    return new EmbeddedProgram(ID, run, directory, libraries, true);
  }

  /** Clients load these classes too, and an attached agent has not seen the port open. */
  @Override
  void assertAttachedPreview(RealServer server, String out, String err) {
    assertThat(out).isEmpty();
    assertThat(err).contains("has seen no server");
  }
}
