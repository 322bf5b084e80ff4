package dev.usagetelemetry.bytecode;

import dev.usagetelemetry.model.Hook;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Where a hook goes in a class, or why it goes nowhere. */
public sealed interface Placement {

  /** In each of these methods. There are none if the class does not have the method. */
  record At(List<Site> sites) implements Placement {}

  /**
   * The class has the method, but the hook would be wrong there.
   *
   * @param instead the method to hook, if one has the calls that the hook means
   */
  record Refused(Obstacle obstacle, @Nullable MethodName instead) implements Placement {

    /** Says why, and what to write. */
    public String advice(Hook.Point point) {
      return instead == null
          ? obstacle.explanation()
          : obstacle.explanation() + ": write \"" + instead.phrase(point) + "\"";
    }
  }

  /**
   * One method that gets the hook.
   *
   * @param declared as its author wrote it
   * @param body the method with its code, whose variables begin the same; mostly the same method
   */
  record Site(MethodCode declared, MethodCode body) {

    /** Whether the code goes into this method. */
    public boolean isIn(String method, String descriptor) {
      return body.name().name().equals(method) && body.name().descriptor().equals(descriptor);
    }
  }
}
