package dev.usagetelemetry.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A place in a method of a server where the agent captures an object, and what that event means.
 *
 * @param profile id of the profile that declares the hook
 * @param className the class that declares the method, with dots
 * @param point where in the method
 * @param method the method's name, {@code <init>} for a constructor
 * @param parameters the parameter part of the descriptor, {@code (Ljava/lang/String;I)}, or empty
 *     if any parameters match
 * @param valueToCapture the value to capture
 * @param condition that must hold for the hook to fire, null when there is none
 * @param requiredSlot slot of another hook of this profile that must have fired before, empty when
 *     there is none
 * @param slot name under which the object is kept
 * @param effect on the slot
 * @param meaning what the event says about the server
 * @param label the token under which a counter counts this place; mostly empty
 * @param texts of the captured value, which a counter counts one by one; mostly empty
 */
public record Hook(
    String profile,
    String className,
    Point point,
    String method,
    String parameters,
    Taken valueToCapture,
    @Nullable Condition condition,
    String requiredSlot,
    String slot,
    Effect effect,
    Meaning meaning,
    String label,
    List<String> texts) {

  /** An exit is a normal return: a start method that throws has not started anything. */
  public enum Point {
    ENTRY,
    EXIT
  }

  /** The effect on the slot. */
  public enum Effect {
    KEEP_FIRST,
    KEEP_LATEST,
    KEEP_ALL,
    DROP,
    /** Counts one use. */
    COUNT,
    /** Counts as many uses as the captured number says. */
    ADD,
    /** Adds one to the level whose peak is reported. */
    RAISE,
    /** Takes one from that level. */
    LOWER
  }

  /** What the event says about the server. */
  public enum Meaning {
    NOTHING,
    STARTED,
    STOPPING,
    /** The captured object is the configuration of an application, which may opt out. */
    CONFIGURATION
  }

  /**
   * Lets a hook fire only if a value is the expected one.
   *
   * @param tested argument or return value
   * @param kind how the value is tested
   * @param operand the expected text, or the slot that holds the expected object; empty for a
   *     future
   */
  public record Condition(Taken tested, Kind kind, String operand) {

    /** How a value is tested: by its text, by its identity, or for completion. */
    public enum Kind {
      TEXT,
      CAPTURED,
      COMPLETED
    }
  }

  /**
   * A value in the method's frame, or a value that its fields lead to.
   *
   * @param argument 1 for the first, or {@link #THIS}, or {@link #RETURN}
   * @param fields the path of fields to read from there when the hook fires, such as {@code
   *     options.workers}; empty for the value itself
   */
  public record Taken(int argument, String fields) {
    public static final int THIS = 0;
    public static final int RETURN = -1;

    private static final String CLASS = ".class";

    /** The value itself. */
    public Taken(int argument) {
      this(argument, "");
    }

    public boolean isReturn() {
      return argument == RETURN;
    }

    /** Whether the path ends in {@code class}, which no field can be called. */
    public boolean isClass() {
      return ("." + fields).endsWith(CLASS);
    }

    /** The value whose class is taken, or this one. */
    public Taken withoutClass() {
      var end = Math.max(fields.length() - CLASS.length(), 0);
      return isClass() ? new Taken(argument, fields.substring(0, end)) : this;
    }
  }

  /** Whether it counts, and keeps no object. */
  public boolean counts() {
    return countsUses() || effect == Effect.RAISE || effect == Effect.LOWER;
  }

  /** Whether it counts how often something happens, and not how much of it there is at once. */
  public boolean countsUses() {
    return effect == Effect.COUNT || effect == Effect.ADD;
  }

  /** Whether it adds the configuration of an application, and does not drop one. */
  public boolean capturesConfiguration() {
    return meaning == Meaning.CONFIGURATION && effect == Effect.KEEP_ALL;
  }

  /** Whether it needs {@link #valueToCapture}. */
  public boolean takesValue() {
    return !counts() || effect == Effect.ADD || !texts.isEmpty();
  }

  /** The same counter, for each of these texts. */
  public Hook counting(List<String> listed) {
    return new Hook(
        profile,
        className,
        point,
        method,
        parameters,
        valueToCapture,
        condition,
        requiredSlot,
        slot,
        effect,
        meaning,
        label,
        listed);
  }

  /** Whether this very hook is in a list: the first {@code equals} of a record loads 40 classes. */
  @SuppressWarnings("ReferenceEquality") // see above
  public boolean isIn(List<Hook> hooks) {
    for (var hook : hooks) {
      if (hook == this) {
        return true;
      }
    }
    return false;
  }

  /** Whether this hook applies to a method with this name and descriptor. */
  public boolean matches(String name, String descriptor) {
    return method.equals(name) && descriptor.startsWith(parameters);
  }

  /** A readable name for the log and {@code explain}. */
  public String describe() {
    return point.name().toLowerCase(java.util.Locale.ROOT) + " of " + className + "." + method;
  }
}
