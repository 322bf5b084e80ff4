package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.WebArchive;
import java.nio.file.Files;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
  @ParameterizedTest
  @CsvSource({"http-listener-1 admin-listener, false", "http-listener-2, true"})
  void listeners_that_are_disabled_do_not_count(String names, boolean plain) throws Exception {
    try (var node =
        RunningServer.start(server(newest(), directory).without(names.split(" ", -1)))) {
      WebArchive.running().write(node.server().applications().resolve("PLANTED-a.war"));
      node.awaitNext(
          "{applications: {count: 1}, configuration: {insecure: %1$s, plainListener: %1$s}}"
              .formatted(plain));
      node.assertNothingLeftOutOrLeaked();
    }
  }
}
