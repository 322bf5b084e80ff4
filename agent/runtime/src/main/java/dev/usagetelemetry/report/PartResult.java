package dev.usagetelemetry.report;

import dev.usagetelemetry.debug.SwallowedErrors;
import dev.usagetelemetry.instrument.AgentThread;
import dev.usagetelemetry.model.Field;
import dev.usagetelemetry.model.Profile;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The result of reading one top-level part of a message.
 *
 * @param value empty if the part is a single field without a value
 * @param leftOut why reading failed, by field
 * @param absent why other fields have no value, by field
 */
record PartResult(
    Optional<MessagePart> value, Map<String, String> leftOut, Map<String, String> absent) {

  /**
   * Reads one section or top-level field of a message. A field that fails does not lose the other
   * fields of its section (contributing/decisions/0008).
   */
  static PartResult read(
      String key,
      Profile.Entry entry,
      Gate gate,
      @Nullable Function<Field, String> whyAbsent,
      SwallowedErrors swallowed) {
    var leftOut = new LinkedHashMap<String, String>();
    var absent = new LinkedHashMap<String, String>();
    if (entry instanceof Field field) {
      return new PartResult(readField(key, field, gate, whyAbsent, absent), leftOut, absent);
    }
    var values = new LinkedHashMap<String, Value>();
    ((Profile.Section) entry)
        .fields()
        .forEach((name, field) -> {
          var of = key + "." + name;
          try {
            readField(of, field, gate, whyAbsent, absent)
                .ifPresent(value -> values.put(name, (Value) value));
          } catch (Throwable failure) {
            if (AgentThread.isCancelled()) {
              throw failure; // The whole section has timed out and gets discarded.
            }
            swallowed.note("reading " + of, failure);
            leftOut.put(of, ReadingRunner.reason(failure));
          }
        });
    if (values.isEmpty() && whyAbsent != null) {
      absent.put(key, "none of its fields has a value");
    }
    return new PartResult(Optional.of(new MessagePart.Section(values)), leftOut, absent);
  }

  private static Optional<MessagePart> readField(
      String name,
      Field field,
      Gate gate,
      @Nullable Function<Field, String> whyAbsent,
      Map<String, String> absent) {
    var value = gate.read(field);
    if (value.isEmpty() && whyAbsent != null) {
      absent.put(name, whyAbsent.apply(field));
    }
    return value;
  }
}
