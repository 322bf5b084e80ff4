package dev.usagetelemetry.bytecode;

import dev.usagetelemetry.model.Hook;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The methods of a class that a hook is woven into, or the reason why it is refused. */
public sealed interface Placement {

  /** The methods that a hook is placed in; empty if the class does not have the hooked method. */
  record At(List<Site> sites) implements Placement {}

  /**
   * The class has the method, but the hook would give wrong results there.
   *
   * @param instead the method to hook instead, if there is one that gets the intended calls
   */
  record Refused(Obstacle obstacle, @Nullable MethodName instead) implements Placement {

    /**
     * Returns why the hook was refused and, where possible, what to write in the profile instead.
     */
    public String advice(Hook.Point point) {
      return instead == null
          ? obstacle.explanation()
          : obstacle.explanation() + ": write \"" + instead.phrase(point) + "\"";
    }

    /** Returns the advice for a hook that may read values. */
    public String advice(Hook hook) {
      return obstacle == Obstacle.REUSED_SLOT
          ? obstacle.explanation() + ": " + wayPastReusedSlot(hook)
          : advice(hook.point());
    }

    /** A constructor has no hook at its entry, but only one of its overloads may be at fault. */
    private static String wayPastReusedSlot(Hook hook) {
      if (!hook.method().equals(MethodName.CONSTRUCTOR)) {
        return "take it at the entry";
      }
      return (hook.parameters().isEmpty() ? "name the constructor's parameter types, or " : "")
          + "take a field of the new object in place of an argument";
    }
  }

  /**
   * One method that gets a hook.
   *
   * @param declared the method as its author wrote it
   * @param body the method that holds its code, with the same first local variables; the same
   *     method unless Kotlin has moved the code
   * @param parameters what the body does to the slots that the hook reads
   */
  record Site(MethodCode declared, MethodCode body, List<ParameterSlot> parameters) {

    Site(MethodCode declared, MethodCode body) {
      this(declared, body, List.of());
    }

    public Frame frame() {
      var name = declared.name();
      return new Frame(declared.access(), name.name(), name.descriptor(), parameters);
    }

    public boolean isIn(String method, String descriptor) {
      return body.name().name().equals(method) && body.name().descriptor().equals(descriptor);
    }
  }
}
