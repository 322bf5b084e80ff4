package dev.usagetelemetry.it.host;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The stand-in event store of this module, with its profile: a server that starts in a second. */
public final class EventStore {

  private final Path directory;

  public EventStore(Path directory) {
    this.directory = directory;
  }

  /** Settings that make the agent recognize the store and report soon. */
  public static String settings(String more) {
    return "profiles=" + profile() + ",first-report=PT1S,interval=PT2S" + more;
  }

  /** Starts it with the agent, which reports soon. */
  public JavaProcess startReportingTo(Receiver receiver) throws IOException {
    return start(command(receiver));
  }

  /** Starts it; returns when it says that it has started. */
  public JavaProcess start(JavaCommand command) throws IOException {
    var process =
        command
            .jar(Built.jar("event-store.jar"), "--db=" + directory.resolve("PLANTED-db"))
            .start();
    process.awaitOnConsole("started");
    return process;
  }

  public JavaCommand command(String agentSettings) {
    return new JavaCommand(directory).agent(agentSettings);
  }

  /** A command with an agent that recognizes the store and reports soon. */
  public JavaCommand command(Receiver receiver) {
    return command(settings(",endpoint=" + receiver.url()));
  }

  /** The store's diagnostic log. */
  public String log() throws IOException {
    return Files.readString(directory.resolve("log/eventstore.log"));
  }

  public static Path profile() {
    return Built.documents().resolve("examples/event-store/event-store.json");
  }
}
