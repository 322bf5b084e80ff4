package dev.usagetelemetry.model;

import dev.usagetelemetry.entry.Typed;
import java.util.Optional;

/**
 * The name of a service, for its organization's own collector alone (contributing/decisions/0038).
 */
public record ServiceLabel(String text) {
  /** Nothing in it means anything to a header field, a log, a page or a spreadsheet. */
  private static final String SHAPE = "[A-Za-z0-9][A-Za-z0-9._:/-]{0,63}";

  /** Refuses any other text. */
  public ServiceLabel {
    if (!text.matches(SHAPE)) {
      throw new IllegalArgumentException("not a service label");
    }
  }

  /** The label in the value of a variable; empty if that is none. */
  public static Optional<ServiceLabel> in(String value) {
    var text = Typed.text(value);
    return text.matches(SHAPE) ? Optional.of(new ServiceLabel(text)) : Optional.empty();
  }
}
