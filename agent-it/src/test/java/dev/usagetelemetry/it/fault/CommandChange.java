package dev.usagetelemetry.it.fault;

import dev.usagetelemetry.it.process.JavaCommand;
import java.io.IOException;
import java.nio.file.Path;

/** Changes how a command runs a JVM: its options, its limits, the machine around it. */
interface CommandChange {
  void applyTo(JavaCommand command, Path folder) throws IOException;
}
