package dev.usagetelemetry.it.cost;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.endpoint.Certificate;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.EmbeddedServer;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.function.Supplier;

/**
 * Measures an embedded Tomcat before and after the agent's first message. Each method starts its
 * own Tomcat, which uses no TLS itself.
 *
 * @param java makes a command with the JVM's options
 */
public record TomcatFootprints(Path directory, Supplier<JavaCommand> java) {

  /** What has to happen in a started server before it is measured. */
  public interface Event {
    void awaitIn(JavaProcess server) throws IOException;
  }

  /** The baseline, with an agent that does nothing. */
  public Footprint withEmptyAgent() throws IOException {
    return after(server -> {}, "-javaagent:" + Footprint.emptyAgent());
  }

  public Footprint beforeMessage() throws IOException {
    return after(server -> server.awaitOnConsole("usage data about"), agent("first-report=1h"));
  }

  /** An opted-out agent still makes and logs its message. */
  public Footprint afterOptedOutMessage() throws IOException {
    return after(
        server -> server.awaitOnConsole("not sent, since you have opted out"),
        agent("first-report=1s,optout=true"));
  }

  public Footprint afterMessageOverHttps() throws IOException, GeneralSecurityException {
    var keys = Certificate.createIn(Files.createTempDirectory(directory, "keys"));
    try (var receiver = Receiver.overTls(keys)) {
      return after(
          server -> receiver.awaitAny(),
          agent("first-report=1s,endpoint=" + receiver.url()),
          "-Djavax.net.ssl.trustStore=" + keys,
          "-Djavax.net.ssl.trustStorePassword=" + Certificate.PASSWORD);
    }
  }

  /** Measures a Tomcat with these further options of the JVM, once it is idle after the event. */
  public Footprint after(Event event, String... options) throws IOException {
    try (var server = new EmbeddedServer(directory).start(java.get().option(options))) {
      event.awaitIn(server);
      return Footprint.whenIdle(server);
    }
  }

  private static String agent(String settings) {
    return "-javaagent:" + Built.agent() + "=" + settings;
  }
}
