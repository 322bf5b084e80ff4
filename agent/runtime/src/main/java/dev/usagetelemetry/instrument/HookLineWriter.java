package dev.usagetelemetry.instrument;

import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.model.Hook.Taken;
import java.util.Collection;
import java.util.LinkedHashSet;

/**
 * Writes the lines that {@link HookLine} parses. It is a separate class because a server's start
 * needs it only for an operator's own profiles.
 */
public final class HookLineWriter {
  private static final String TAB = HookLine.TAB;

  private HookLineWriter() {}

  public static String write(Hook hook) {
    var condition = hook.condition();
    return String.join(
            TAB,
            hook.className().replace('.', '/'),
            hook.profile(),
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
            hook.label())
        + (hook.texts().isEmpty() ? "" : TAB + String.join(TAB, hook.texts()));
  }

  private static String write(Taken taken) {
    return taken.fields().isEmpty()
        ? Integer.toString(taken.argument())
        : taken.argument() + "." + taken.fields();
  }

  /**
   * Returns the internal names of the classes that these hook index lines name, without the JDK's
   * server socket classes. Each name appears once, with a space before it; without names the result
   * is one space.
   */
  public static String classNames(Collection<String> lines) {
    var names = new LinkedHashSet<String>();
    for (var line : lines) {
      if (!HookLine.isOfListener(line)) {
        names.add(HookLine.internalName(line));
      }
    }
    return " " + String.join(" ", names);
  }
}
