package dev.usagetelemetry.report;

import dev.usagetelemetry.expression.Readings;
import dev.usagetelemetry.model.Field;
import java.time.Clock;
import java.util.Optional;

/** Lets the tests of other packages see what a message would have for a field. */
public final class Gates {

  private Gates() {}

  public static Optional<MessagePart> read(Readings readings, Field field) {
    return new Gate(readings, () -> Pseudonyms.random("", Clock.systemUTC())).read(field);
  }
}
