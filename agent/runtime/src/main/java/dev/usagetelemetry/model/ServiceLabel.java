package dev.usagetelemetry.model;

import dev.usagetelemetry.entry.Typed;
import java.util.Optional;

/**
 * The name of a service, such as {@code checkout}. It is sent only to the collector of the
 * service's own organization (contributing/decisions/0038).
 */
public record ServiceLabel(String text) {
  /**
   * The pattern of a service's name, narrow enough that the name is harmless in an HTTP header, a
   * log, an HTML page or a spreadsheet.
   */
  private static final String SHAPE = "[A-Za-z0-9][A-Za-z0-9._:/-]{0,63}";

  public ServiceLabel {
    if (!text.matches(SHAPE)) {
      throw new IllegalArgumentException("not a service label");
    }
  }

  /** Parses the value of an environment variable as a label; empty if it is no valid label. */
  public static Optional<ServiceLabel> in(String value) {
    var text = Typed.text(value);
    return text.matches(SHAPE) ? Optional.of(new ServiceLabel(text)) : Optional.empty();
  }
}
