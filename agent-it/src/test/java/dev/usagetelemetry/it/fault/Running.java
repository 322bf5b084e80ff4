package dev.usagetelemetry.it.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Ports;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** A running host. */
final class Running implements AutoCloseable {

  private final Host host;
  private final Path folder;
  private final Visitor visitor;
  private final JavaProcess process;
  private final long begin;

  /** Starts a host in a folder. */
  Running(Host host, Path folder, CommandChange change) throws IOException {
    this.host = host;
    this.folder = folder;
    var port = Ports.free(1).get(0);
    visitor = new Visitor(port);
    // A shell that starts the tests in the background makes their children ignore these signals.
    var command =
        new JavaCommand(folder).withRealTimeouts().under("env", "--default-signal=HUP,INT");
    change.applyTo(command, folder);
    process = host.complete(command, folder, port).start();
    begin = System.nanoTime();
  }

  JavaProcess process() {
    return process;
  }

  /** Waits until a server answers a visitor. A program that is not a server need not answer. */
  void awaitServing() {
    if (host.serves()) {
      // A host with a low priority gets little of a busy processor, and may need minutes.
      Wait.until("the host serves", () -> !process.isAlive() || visitor.isServed());
      assertThat(process.isAlive()).as("the host runs: " + process.console()).isTrue();
    }
  }

  /**
   * Waits until the host serves, then ends it.
   *
   * @param ending a signal, or the path that a visitor asks for; a program that returns by itself
   *     needs none
   */
  Ended end(String ending) throws IOException {
    try (this) {
      awaitServing();
      var from = host.serves() ? System.nanoTime() : begin;
      if (ending.startsWith("SIG")) {
        signal(ending);
      } else if (host.serves()) {
        visitor.requestExit(ending);
      }
      var status = process.awaitExit();
      var took = Duration.ofNanos(System.nanoTime() - from);
      return new Ended(status, took, normalize(process.out()), process.err());
    }
  }

  /** Replaces the parts that differ from host to host. */
  private String normalize(String text) {
    return text.replace(folder.toString(), "FOLDER").replaceAll("\\b\\d+ bytes", "SIZE");
  }

  /** Sends the process a signal by its name. */
  void signal(String name) throws IOException {
    Machine.run(Built.target(), "kill", "-" + name.substring(3), Long.toString(process.pid()));
  }

  @Override
  public void close() {
    process.close();
  }
}
