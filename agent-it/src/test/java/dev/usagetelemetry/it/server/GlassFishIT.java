package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.WebArchive;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;

/** Runs unmodified Eclipse GlassFish from its published distribution. */
class GlassFishIT extends ServerTrial<GlassFish> {

  GlassFishIT() {
    super("glassfish", "alone", 1, GlassFish::new);
  }

  @Override
  void use(RunningServer<GlassFish> node) throws Exception {
    var application =
        WebArchive.distributable().write(node.server().applications().resolve("PLANTED-a.war"));
    node.awaitNext(
        """
        {applications: {distributableCount: 1},
         configuration: {listenerCount: '<positive>', insecure: false, plainListener: true}}
        """);
    node.server().visit("/PLANTED-a/session.jsp");
    node.awaitNext("{applications: {sessionCount: 1}}");
    Files.delete(application);
    node.awaitNext("{applications: {distributableCount: 0}}");
  }

  /** Of the stock domain's three listeners, only the second has TLS. */
  @Test
  void a_listener_that_is_disabled_does_not_count() throws Exception {
    try (var node = RunningServer.start(server(newest(), directory).without("http-listener-2"))) {
      WebArchive.running().write(node.server().applications().resolve("PLANTED-a.war"));
      node.awaitNext("{applications: {count: 1}, configuration: {insecure: true}}");
      node.assertNothingLeftOutOrLeaked();
    }
  }
}
