package dev.usagetelemetry.reflect;

import dev.usagetelemetry.instrument.Privileged;
import java.lang.ref.WeakReference;
import java.lang.reflect.Field;
import java.security.PrivilegedAction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads a path of fields, such as {@code options.workers}, for a counting hook on the server's hot
 * path. It looks a field up once for each class, and keeps no class of the server alive.
 */
public final class FieldPath {

  private final Step[] steps;
  private final Members members;

  public FieldPath(String fields, Consumer<Class<?>> opener) {
    var names = fields.isEmpty() ? new String[0] : fields.split("\\.", -1);
    this.members = new Members(opener);
    this.steps = new Step[names.length];
    for (var i = 0; i < names.length; i++) {
      steps[i] = new Step(names[i]);
    }
  }

  public @Nullable Object read(@Nullable Object from) {
    var at = from;
    for (var step : steps) {
      if (at == null) {
        return null;
      }
      at = Members.orSource(Members.get(step.fieldOf(at.getClass()), at), at, step.name);
      at = at instanceof Enum<?> || at instanceof String ? at : Unwrapping.unwrapJdk(at, members);
    }
    return at;
  }

  private record Found(Class<?> type, @Nullable Field field) {}

  private final class Step extends ClassValue<Found> {

    private final String name;

    /**
     * The field that was found for the newest class, as a shortcut, since most hooks only ever see
     * one class.
     */
    private volatile WeakReference<@Nullable Found> last = new WeakReference<>(null);

    Step(String name) {
      this.name = name;
    }

    @Nullable Field fieldOf(Class<?> type) {
      var found = last.get();
      return (found != null && found.type() == type ? found : get(type)).field();
    }

    @Override
    protected Found computeValue(Class<?> type) {
      var found =
          Privileged.run(
              (PrivilegedAction<Found>) () -> new Found(type, members.find(type, false, name)));
      last = new WeakReference<>(found);
      return found;
    }
  }
}
