package dev.usagetelemetry.capture;

import dev.usagetelemetry.instrument.Privileged;
import java.lang.reflect.Field;
import java.security.PrivilegedAction;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads a path of fields like {@link HookedFields}, for a hook that fires all the time. It looks a
 * field up once for each class, and keeps no class of the server alive.
 */
final class FieldPath {

  private final Step[] steps;
  private final Members members;

  /**
   * @param fields their names, with dots between them; empty for the value itself
   */
  FieldPath(String fields, Consumer<Class<?>> opener) {
    var names = fields.isEmpty() ? new String[0] : fields.split("\\.", -1);
    this.members = new Members(opener);
    this.steps = new Step[names.length];
    for (var i = 0; i < names.length; i++) {
      steps[i] = new Step(names[i]);
    }
  }

  /** The value at the end of the path; null if a field is missing. */
  @Nullable Object read(@Nullable Object from) {
    var at = from;
    for (var step : steps) {
      if (at == null) {
        return null;
      }
      at = Unwrapping.unwrapJdk(Members.get(step.get(at.getClass()).orElse(null), at), members);
    }
    return at;
  }

  private final class Step extends ClassValue<Optional<Field>> {

    private final String name;

    Step(String name) {
      this.name = name;
    }

    @Override
    protected Optional<Field> computeValue(Class<?> type) {
      return Privileged.run(
          (PrivilegedAction<Optional<Field>>)
              () -> Optional.ofNullable(members.find(type, false, name)));
    }
  }
}
