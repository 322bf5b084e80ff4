package dev.usagetelemetry.cli.message;

import dev.usagetelemetry.cli.Command;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The command {@code receive}, which prints the messages that it receives until the process is
 * stopped.
 */
@picocli.CommandLine.Command(
    name = "receive",
    description = "Receives messages from this machine and prints them, for testing.")
public final class ReceiveCommand extends Command {

  private static final int HIGHEST_PORT = 65_535;

  @Option(
      names = "--port",
      paramLabel = "N",
      defaultValue = "8321",
      description = "The port to listen on. 0 picks a free one. Default: ${DEFAULT-VALUE}.")
  private int port;

  @Option(
      names = "--file",
      paramLabel = "F",
      description = "Appends each message to F as one line of JSON.")
  private @Nullable Path file;

  @Override
  public Integer call() throws InterruptedException {
    if (port < 0 || port > HIGHEST_PORT) {
      throw usageError("--port must be a number from 0 to " + HIGHEST_PORT);
    }
    try (var receiver = receiver()) {
      out().println("Receiving at " + receiver.address() + " (press Ctrl-C to stop)");
      new CountDownLatch(1).await();
    }
    return SUCCESS;
  }

  private MessageReceiver receiver() {
    MessageSink sink;
    try {
      sink = new MessageSink(out(), file);
    } catch (IOException unwritable) {
      throw new Failed("cannot write to the file given with --file", unwritable);
    }
    try {
      return MessageReceiver.start(port, sink);
    } catch (IOException taken) {
      throw new Failed("cannot listen on port " + port, taken);
    }
  }
}
