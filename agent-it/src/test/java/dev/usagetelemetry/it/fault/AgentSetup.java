package dev.usagetelemetry.it.fault;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.process.JavaCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/** Attaches the agent to a host. By default, it reports soon and often. */
final class AgentSetup {

  /** A value that may depend on the host's folder, such as a file that is created there. */
  interface Value {
    Object in(Path folder) throws IOException;
  }

  private final Map<String, Value> settings = new LinkedHashMap<>();
  private final List<CommandChange> changes = new ArrayList<>();
  private String arguments = "";

  AgentSetup() {
    settings.put("first-report", folder -> "PT0.3S");
    settings.put("interval", folder -> "PT0.5S");
  }

  /** Sets one of the agent's arguments; an empty value leaves it out. */
  void set(String key, Value value) {
    settings.put(key, value);
  }

  /** Appends text to the arguments. */
  void append(String text) {
    arguments = text;
  }

  /** Adds something that the control does not have, after the agent. */
  void add(CommandChange change) {
    changes.add(change);
  }

  /** Attaches the agent, with this endpoint if no other is set. */
  void attachTo(JavaCommand command, Path folder, String endpoint) throws IOException {
    var joined = new StringJoiner(",");
    var all = new LinkedHashMap<>(settings);
    all.putIfAbsent("endpoint", anywhere -> endpoint);
    for (var setting : all.entrySet()) {
      var value = setting.getValue().in(folder).toString();
      if (!value.isEmpty()) {
        joined.add(setting.getKey() + "=" + value);
      }
    }
    command.option("-javaagent:" + Built.agent() + "=" + joined + arguments);
    for (var change : changes) {
      change.applyTo(command, folder);
    }
  }
}
