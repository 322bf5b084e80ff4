package dev.usagetelemetry.cli.init;

import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.cli.classfile.ClassShape;
import dev.usagetelemetry.cli.classfile.ClassShape.Method;
import dev.usagetelemetry.cli.classfile.LifeCycle;
import java.util.Map;
import java.util.Optional;

/**
 * How a program begins to serve: through a method of its main class, or of another class that its
 * {@code main} calls, often one of a framework.
 *
 * @param main the program's main class
 * @param server the class of the object to capture
 * @param isReturned whether the start method returns that object
 */
record Beginning(ClassShape main, ClassShape server, LifeCycle life, boolean isReturned) {

  /** Whether another class than the main class starts it. */
  boolean isElsewhere() {
    return isReturned || !main.name().equals(server.name());
  }

  /** Whether no method starts it, but its constructor. */
  boolean isConstruction() {
    return life.starts().isEmpty();
  }

  /** Finds it; empty if neither a method nor the constructor looks like a start. */
  static Optional<Beginning> of(ClassShape main, ClassFiles classes) {
    var own = LifeCycle.of(main, classes);
    if (!own.starts().isEmpty()) {
      return Optional.of(new Beginning(main, main, own, false));
    }
    return MainMethod.of(main.name(), classes).started().entrySet().stream()
        .flatMap(call -> called(main, call, classes).stream())
        .findFirst()
        .or(
            () ->
                ConstructorStart.isIn(main, classes)
                    ? Optional.of(new Beginning(main, main, own, false))
                    : Optional.empty());
  }

  private static Optional<Beginning> called(
      ClassShape main, Map.Entry<String, String> call, ClassFiles classes) {
    if (classes.isJdk(call.getKey())) {
      return Optional.empty();
    }
    return classes
        .find(call.getKey())
        .map(starter -> called(main, starter, call.getValue(), classes))
        .filter(beginning -> !beginning.life().starts().isEmpty());
  }

  private static Beginning called(
      ClassShape main, ClassShape starter, String method, ClassFiles classes) {
    var life = LifeCycle.of(starter, classes).startingWith(method);
    var returned =
        starter.methods().stream()
            .filter(each -> each.name().equals(method) && !life.startsAsynchronously())
            .flatMap(each -> result(each, classes).stream())
            .filter(type -> !type.name().equals(starter.name()))
            .findFirst();
    return new Beginning(main, returned.orElse(starter), life, returned.isPresent());
  }

  private static Optional<ClassShape> result(Method method, ClassFiles classes) {
    return classes.isJdk(method.result()) ? Optional.empty() : classes.find(method.result());
  }
}
