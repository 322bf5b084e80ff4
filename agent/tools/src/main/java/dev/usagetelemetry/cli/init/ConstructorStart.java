package dev.usagetelemetry.cli.init;

import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.cli.classfile.ClassShape;
import dev.usagetelemetry.cli.classfile.LifeCycle;
import java.util.regex.Pattern;

/** Guesses whether a class without a start method starts in its constructor. */
final class ConstructorStart {

  private static final Pattern STARTING =
      Pattern.compile("(start|boot|launch|serve|listen|bind)([A-Z].*)?");

  private ConstructorStart() {}

  /** What can be stopped has been started; and a constructor may show that it starts something. */
  static boolean isIn(ClassShape shape, ClassFiles classes) {
    var calls = classes.callsIn(shape.name(), "<init>");
    return !shape.isInterface()
        && (!LifeCycle.of(shape, classes).stops().isEmpty()
            || calls.stream()
                .anyMatch(
                    call ->
                        STARTING.matcher(call.name()).matches()
                            || call.className().equals("java.net.ServerSocket")));
  }
}
