package dev.usagetelemetry.bytecode;

/**
 * The reasons why a hook is refused in a compiled method, mostly because it would not fire exactly
 * once for each call in the source code.
 */
public enum Obstacle {
  FORWARDER("a compiler has added that method, and calls can go past it"),
  VALUE_CLASS(
      "callers reach a function that has or takes a value class by another name: hook a method"
          + " that it calls"),
  SPECIALIZED(
      "that method is specialized, so callers reach a copy of it: hook a method that it calls"),
  INLINE("that function is inline, so its callers have a copy of it: hook a method that it calls"),
  TAIL_RECURSION(
      "the compiler has turned its recursion into a loop: hook its caller, or a method that it"
          + " calls"),
  RESUMPTION("that method runs again after each suspension: hook the suspend function"),
  HANDED_OVER(
      "that suspend function ends by handing over to another, so it cannot tell when it is done:"
          + " hook its entry, or the exit of the other"),
  LOST_ARGUMENTS(
      "a suspend function does not keep its arguments until its exit: take them at its entry"),
  REUSED_SLOT(
      "the compiled method overwrites that argument, and its value at the exit is unknown after an"
          + " optimizer or without a table of local variables (javac -g)"),
  BEFORE_JAVA_5("a class file from before Java 5 can only have counters");

  private final String explanation;

  Obstacle(String explanation) {
    this.explanation = explanation;
  }

  String explanation() {
    return explanation;
  }
}
