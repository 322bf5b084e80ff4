package dev.usagetelemetry.cli.message;

import dev.usagetelemetry.model.Endpoint;
import dev.usagetelemetry.settings.ProcessValues;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Wraps this process's variables and properties so that the endpoint is the one from {@code
 * --endpoint}. That counts as the operator's endpoint, so the credentials in a vendor's jar are not
 * sent to it.
 */
record WithEndpoint(ProcessValues process, Endpoint endpoint) implements ProcessValues {

  @Override
  public @Nullable String property(String name) {
    return name.equals("usage.telemetry.endpoint") ? endpoint.toString() : process.property(name);
  }

  @Override
  public @Nullable String variable(String name) {
    return process.variable(name);
  }

  @Override
  public List<String> options() {
    return process.options();
  }

  @Override
  public Set<String> variables() {
    return process.variables();
  }

  @Override
  public Set<String> properties() {
    return process.properties();
  }
}
