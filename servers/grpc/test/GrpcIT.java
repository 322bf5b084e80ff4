package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Run;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A program that serves with gRPC, and one that calls itself and ends. */
class GrpcIT extends ServerTrial<EmbeddedProgram> {

  GrpcIT() {
    super("grpc", "alone", 1, (run, directory) -> new EmbeddedProgram("grpc", run, directory));
  }

  @Override
  void use(RunningServer<EmbeddedProgram> node) throws Exception {
    var user = node.server().user(1);
    user.send("GET", "/PLANTED/call");
    user.send("GET", "/PLANTED/tls");
    node.awaitNext(
        """
        {configuration: {serverCount: 2, insecure: false, transport: 'ShadedNetty'},
         services: {count: 4, health: true, reflection: true}, connections: {count: 1},
         methods: {ClientStreaming: 1, BidirectionalStreaming: 2, Other: 1}}
        """);

    user.send("GET", "/PLANTED/leave");
    user.send("GET", "/PLANTED/no-tls");
    node.awaitNext("{services: {count: 1}, configuration: {insecure: true}}");
    node.awaitNext("{connections: {count: 0}}");

    user.send("GET", "/PLANTED/proxy");
    assertThat(node.awaitNext("{configuration: {serverCount: 2}}").propertyNames())
        .doesNotContain("services", "methods");
  }

  @Test
  void whether_okhttp_encrypts_is_unknown_beside_another_server_and_after_it() throws Exception {
    var version = "1.60.0"; // This transport is not available for the newest.
    var artifacts =
        Stream.of("okhttp", "netty", "netty-shaded", "inprocess", "services", "stub", "util")
            .map(name -> "io.grpc:grpc-" + name + ":" + version);
    var libraries = Artifacts.folder("grpc-okhttp-" + version, artifacts.toArray(String[]::new));
    var program = new EmbeddedProgram("grpc", Run.of(version), directory, libraries, true);
    try (var node = RunningServer.start(program)) {
      node.server().user(1).send("GET", "/PLANTED/okhttp");
      var both = node.awaitNext("{configuration: {serverCount: 2}}");
      node.server().user(1).send("GET", "/PLANTED/no-first");
      var last = node.awaitNext("{configuration: {serverCount: 1, transport: 'OkHttp'}}");

      assertThat(List.of(both, last)).noneMatch(each -> each.at("/configuration").has("insecure"));
      node.assertNothingLeftOutOrLeaked();
    }
  }
}
