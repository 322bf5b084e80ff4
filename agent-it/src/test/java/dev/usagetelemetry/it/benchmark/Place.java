package dev.usagetelemetry.it.benchmark;

import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Network;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The JDK and the network that programs run in.
 *
 * @param network with only loopback, so that no agent can contact anybody, whatever its settings
 *     say
 */
record Place(int feature, Path jdk, Optional<Network> network) {

  /** The command of a program on this JDK, with an agent. */
  JavaCommand command(Program program, ComparedAgent attached) throws IOException {
    var command = program.command().withJvmDefaults().on(jdk).option(attached.options(program));
    return network.isPresent() ? network.get().join(command) : command;
  }
}
