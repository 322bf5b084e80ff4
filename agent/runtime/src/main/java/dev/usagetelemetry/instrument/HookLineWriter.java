package dev.usagetelemetry.instrument;

import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.model.Hook.Taken;
import java.util.Collection;
import java.util.LinkedHashSet;

/**
 * Writes the lines of the hook index, which {@link HookLine} parses. It is a separate class so that
 * a start with only built-in profiles need not load it.
 */
public final class HookLineWriter {
  private static final String TAB = HookLine.TAB;

  private HookLineWriter() {}

  /** Writes a hook in a class that other products may load too, such as a framework's. */
  public static String writeShared(Hook hook) {
    return write(hook, HookLine.SHARED + hook.profile());
  }

  public static String write(Hook hook) {
    return write(hook, hook.profile());
  }

  private static String write(Hook hook, String profile) {
    var condition = hook.condition();
    return String.join(
            TAB,
            hook.className().replace('.', '/'),
            profile,
            hook.point().name(),
            hook.method(),
            hook.parameters(),
            write(hook.valueToCapture()),
            condition == null ? "" : write(condition.tested()),
            condition == null ? "" : condition.kind().name(),
            condition == null ? "" : condition.operand(),
            hook.requiredSlot(),
            hook.slot(),
            hook.effect().name(),
            hook.meaning().name(),
            hook.label(),
            hook.isReadBySwitch() ? "switch" : "")
        + (hook.texts().isEmpty() ? "" : TAB + String.join(TAB, hook.texts()));
  }

  private static String write(Taken taken) {
    return taken.fields().isEmpty()
        ? Integer.toString(taken.argument())
        : taken.argument() + "." + taken.fields();
  }

  /**
   * Returns the distinct internal names of the classes in these hook index lines. The JDK's server
   * socket classes are included only if a short profile needs them. The result begins with a space,
   * which also separates the names.
   */
  public static String classNames(Collection<String> lines) {
    var names = new LinkedHashSet<String>();
    var needsListeners = lines.stream().anyMatch(HookLine::showsPresence);
    for (var line : lines) {
      if (needsListeners || !HookLine.isOfListener(line)) {
        names.add(HookLine.internalName(line));
      }
    }
    return " " + String.join(" ", names);
  }
}
