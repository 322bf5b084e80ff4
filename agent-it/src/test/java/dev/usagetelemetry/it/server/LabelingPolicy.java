package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.process.JavaCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** An organization's policy that labels a process as the service "shop". */
final class LabelingPolicy {
  private LabelingPolicy() {}

  /** Gives a command that policy, with a receiver as the organization's collector. */
  static JavaCommand apply(JavaCommand command, Receiver collector, Path directory)
      throws IOException {
    var policy = Files.createTempFile(directory, "policy", ".properties");
    Files.writeString(
        policy, "mode=redirect\nservice-from=OTEL_SERVICE_NAME\nendpoint=" + collector.url());
    return command
        .variable("USAGE_TELEMETRY_POLICY", policy.toString())
        .variable("OTEL_SERVICE_NAME", "shop");
  }
}
