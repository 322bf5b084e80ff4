package dev.usagetelemetry.it;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The stand-in event store of this module, with its profile: a server that starts in a second. */
final class EventStore {

  private final Path directory;

  EventStore(Path directory) {
    this.directory = directory;
  }

  /** Settings that make the agent recognize the store and report soon. */
  static String settings(String more) {
    return "profiles=" + profile() + ",first-report=PT1S,interval=PT2S" + more;
  }

  /** Starts it with the agent, which reports soon. */
  JavaProcess startReportingTo(Receiver receiver) throws IOException {
    return start(command(receiver));
  }

  /** Starts it; returns when it says that it has started. */
  JavaProcess start(JavaCommand command) throws IOException {
    var process =
        command
            .jar(Built.jar("event-store.jar"), "--db=" + directory.resolve("PLANTED-db"))
            .start();
    process.awaitOnConsole("started");
    return process;
  }

  JavaCommand command(String agentSettings) {
    return new JavaCommand(directory).agent(agentSettings);
  }

  /** A command with an agent that recognizes the store and reports soon. */
  JavaCommand command(Receiver receiver) {
    return command(settings(",endpoint=" + receiver.url()));
  }

  /** The store's diagnostic log. */
  String log() throws IOException {
    return Files.readString(directory.resolve("log/eventstore.log"));
  }

  static Path profile() {
    return Resource.file("/profiles/event-store.json");
  }
}
