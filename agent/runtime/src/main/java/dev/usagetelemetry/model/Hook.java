package dev.usagetelemetry.model;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A place in a server's method where the agent captures an object or counts a call.
 *
 * @param profile the id of the profile that declares the hook
 * @param className the fully qualified name of the class that declares the method
 * @param method the method's name, {@code <init>} for a constructor
 * @param parameters the parameter part of the descriptor, {@code (Ljava/lang/String;I)}; empty to
 *     match any
 * @param condition what must hold for the hook to fire; null if nothing
 * @param requiredSlot the slot of a hook that must have fired before; empty if none
 * @param slot the name under which the object or the count is kept
 * @param meaning what the call says about the server, such as that it has started
 * @param label the word under which a counter counts this place; usually empty
 * @param isReadBySwitch whether the hook captures single objects that the profile's {@code optOut}
 *     reads
 * @param texts the texts of the captured value that a counter counts separately; usually empty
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
    boolean isReadBySwitch,
    List<String> texts) {

  /**
   * Where in its method a hook fires. An exit is a normal return, since a start method that throws
   * has not started anything.
   */
  public enum Point {
    ENTRY,
    EXIT
  }

  /** What a hook does when it fires: keeps or drops the captured object, or changes a counter. */
  public enum Effect {
    KEEP_FIRST,
    KEEP_LATEST,
    /** Keeps the latest object until the server has started, and none if another follows. */
    KEEP_SETTLED,
    KEEP_ALL,
    DROP,
    COUNT,
    /** Adds the captured number to the counter. */
    ADD,
    /** Increments the gauge whose peak is reported. */
    RAISE,
    /** Decrements the gauge whose peak is reported. */
    LOWER
  }

  public enum Meaning {
    NOTHING,
    /**
     * The product's own code runs in this JVM. Only the captures of a {@linkplain Profile#isShort
     * short profile} mean this, without saying so.
     */
    PRESENT,
    STARTED,
    STOPPING,
    /**
     * The captured object is an application's configuration, in which the agent looks for opt-outs.
     */
    CONFIGURATION
  }

  /**
   * Lets a hook fire only if a value is as expected.
   *
   * @param tested the value to test
   * @param kind how the value is tested
   * @param operand the expected text, or the name under which the expected object was captured;
   *     empty for a future
   */
  public record Condition(Taken tested, Kind kind, String operand) {

    /**
     * How a hook's condition tests a value: by its text, by identity with a captured object, or as
     * a future that must complete.
     */
    public enum Kind {
      TEXT,
      CAPTURED,
      COMPLETED
    }
  }

  /**
   * A value that a hook takes from its method: an argument, {@code this} or the return value, or a
   * field of one of these.
   *
   * @param argument 1 for the first, or {@link #THIS}, or {@link #RETURN}
   * @param fields the path of fields from there, such as {@code options.workers}; empty for the
   *     value itself
   */
  public record Taken(int argument, String fields) {
    public static final int THIS = 0;
    public static final int RETURN = -1;

    private static final String CLASS = ".class";

    public Taken(int argument) {
      this(argument, "");
    }

    public boolean isReturn() {
      return argument == RETURN;
    }

    /**
     * Returns whether the path of fields ends in {@code class}, which selects the value's class.
     */
    public boolean isClass() {
      return ("." + fields).endsWith(CLASS);
    }

    public Taken withoutClass() {
      var end = Math.max(fields.length() - CLASS.length(), 0);
      return isClass() ? new Taken(argument, fields.substring(0, end)) : this;
    }
  }

  public boolean counts() {
    return countsUses() || effect == Effect.RAISE || effect == Effect.LOWER;
  }

  /**
   * Returns whether this hook counts calls or adds up amounts; false if it tracks a peak or
   * captures an object.
   */
  public boolean countsUses() {
    return effect == Effect.COUNT || effect == Effect.ADD;
  }

  /** Returns whether this hook belongs to a counter or a set, which must see every call. */
  public boolean accumulates() {
    return counts() || effect == Effect.KEEP_ALL || effect == Effect.DROP;
  }

  public static boolean anyMeans(List<Hook> hooks, Meaning meaning) {
    for (var hook : hooks) {
      if (hook.meaning() == meaning) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether this hook takes the object that a constructor has built. */
  public boolean takesNewObject() {
    return method.equals("<init>")
        && valueToCapture.argument() == Taken.THIS
        && valueToCapture.fields().isEmpty();
  }

  public boolean capturesConfiguration() {
    return meaning == Meaning.CONFIGURATION && effect == Effect.KEEP_ALL;
  }

  /**
   * Returns whether this hook reads {@link #valueToCapture} when it fires. False only for a counter
   * that neither adds that value nor counts by its text.
   */
  public boolean takesValue() {
    return !counts() || effect == Effect.ADD || !texts.isEmpty();
  }

  /** Returns the arguments that this hook reads, with {@link Taken#THIS} for {@code this}. */
  public List<Integer> parametersRead() {
    var read = new ArrayList<Integer>(2);
    if (takesValue() && !valueToCapture.isReturn()) {
      read.add(valueToCapture.argument());
    }
    if (condition != null && !condition.tested().isReturn()) {
      read.add(condition.tested().argument());
    }
    return read;
  }

  /**
   * Returns the names of the captures that this hook waits for ({@code after}) or compares with
   * ({@code if}). The first name is empty if there is no {@code after}.
   */
  public List<String> awaitedSlots() {
    return condition != null && condition.kind() == Condition.Kind.CAPTURED
        ? List.of(requiredSlot, condition.operand())
        : List.of(requiredSlot);
  }

  /**
   * Returns a copy of this counting hook that keeps a separate count for each listed text of the
   * captured value.
   */
  public Hook counting(List<String> listed) {
    return with(meaning, isReadBySwitch, listed);
  }

  public Hook with(Meaning otherMeaning) {
    return with(otherMeaning, isReadBySwitch, texts);
  }

  public Hook readBySwitch() {
    return with(meaning, true, texts);
  }

  private Hook with(Meaning otherMeaning, boolean isRead, List<String> otherTexts) {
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
        otherMeaning,
        label,
        isRead,
        otherTexts);
  }

  /** Returns whether this very instance is in a list. */
  @SuppressWarnings("ReferenceEquality") // The first equals() of a record loads 40 classes.
  public boolean isIn(List<Hook> hooks) {
    for (var hook : hooks) {
      if (hook == this) {
        return true;
      }
    }
    return false;
  }

  public boolean matches(String name, String descriptor) {
    return method.equals(name) && descriptor.startsWith(parameters);
  }

  public String describe() {
    return point.name().toLowerCase(java.util.Locale.ROOT) + " of " + className + "." + method;
  }
}
