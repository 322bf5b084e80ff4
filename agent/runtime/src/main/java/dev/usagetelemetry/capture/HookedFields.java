package dev.usagetelemetry.capture;

import dev.usagetelemetry.instrument.Privileged;
import dev.usagetelemetry.reflect.Members;
import dev.usagetelemetry.reflect.ReadingFailed;
import dev.usagetelemetry.reflect.Unwrapping;
import java.security.PrivilegedAction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads fields when a hook fires, on the server's own thread. It calls no methods of the server's
 * classes, which may block, throw or call the hooked method, except {@code getSource} of an event.
 */
public final class HookedFields {

  private HookedFields() {}

  /**
   * Reads a path of fields for a hook. If that fails, marks the capture named {@code slot} as
   * unknown and returns null.
   */
  public static @Nullable Object readFor(
      String slot,
      CapturedObjects captured,
      @Nullable Object from,
      String fields,
      Consumer<Class<?>> opener) {
    try {
      return read(from, fields, opener);
    } catch (ReadingFailed unknown) {
      captured.recordUnknown(slot, unknown.describe());
      return null;
    }
  }

  /**
   * Returns the value at the end of a chain of fields; null if a field is missing or null.
   *
   * @param fields their names, with dots between them
   * @param opener opens the package of a class for reflection
   */
  static @Nullable Object read(@Nullable Object from, String fields, Consumer<Class<?>> opener) {
    return Privileged.run(
        (PrivilegedAction<@Nullable Object>)
            () -> {
              var members = new Members(opener);
              var at = from;
              for (var name : fields.split("\\.", -1)) {
                at = at == null ? null : Unwrapping.unwrapJdk(members.field(at, name), members);
              }
              return at;
            });
  }
}
