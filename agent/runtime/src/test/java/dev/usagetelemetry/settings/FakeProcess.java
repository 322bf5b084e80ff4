package dev.usagetelemetry.settings;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A process with only the properties, variables and options that a test sets. */
public class FakeProcess implements ProcessValues {

  public final Map<String, String> properties = new HashMap<>();
  public final Map<String, String> variables = new HashMap<>();
  public final List<String> options = new ArrayList<>();

  @Override
  public @Nullable String property(String name) {
    return properties.get(name);
  }

  @Override
  public @Nullable String variable(String name) {
    return variables.get(name);
  }

  @Override
  public List<String> options() {
    return options;
  }

  @Override
  public Set<String> variables() {
    return variables.keySet();
  }

  @Override
  public Set<String> properties() {
    return properties.keySet();
  }
}
