package dev.usagetelemetry.it.host;

import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import java.io.IOException;
import java.util.Locale;

/** A real server with its own directory, ports and configuration, ready to start. */
public interface RealServer {

  /** The id of its profile. */
  String id();

  /** The version that runs. */
  String version();

  /** Prepares all that the server needs; returns the command that starts it, without an agent. */
  JavaCommand command() throws IOException;

  /**
   * Adds one of its tools to a command.
   *
   * @param line the tool and its arguments, separated by spaces
   */
  JavaCommand tool(JavaCommand command, String line) throws IOException;

  /** Returns when the server itself says that it is up. */
  void awaitUp(JavaProcess process);

  /** The text of the server's own diagnostic log. */
  String log(JavaProcess process) throws IOException;

  /** An endpoint that the server can reach. */
  default Receiver receiver() throws IOException {
    return new Receiver();
  }

  /**
   * The command with the agent and a ledger, and with names planted in the environment, the system
   * properties and the command line.
   *
   * @param settings of the agent, empty for none
   */
  default JavaCommand commandWithAgent(String settings) throws IOException {
    return command().agent(settings).keepingLedger().planted();
  }

  /**
   * Starts it with the agent and waits until it is up.
   *
   * @param settings of the agent, empty for none
   */
  default JavaProcess start(String settings) throws IOException {
    var begin = System.nanoTime();
    var process = commandWithAgent(settings).start();
    try {
      awaitUp(process);
    } catch (Throwable neverUp) {
      process.close();
      throw neverUp;
    }
    System.out.printf(
        Locale.ROOT,
        "%s %s is up after %.1f s%n",
        id(),
        version(),
        (System.nanoTime() - begin) / 1e9);
    return process;
  }

  /**
   * Whether its class path has everything that its profile reads. A program may have only a part.
   */
  default boolean hasCompleteClassPath() {
    return true;
  }
}
