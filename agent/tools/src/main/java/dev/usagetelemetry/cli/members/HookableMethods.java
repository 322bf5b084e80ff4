package dev.usagetelemetry.cli.members;

import dev.usagetelemetry.bytecode.MethodName;
import dev.usagetelemetry.bytecode.Placement;
import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.model.Hook.Point;
import dev.usagetelemetry.profile.HookPhrase;
import java.util.List;
import net.bytebuddy.jar.asm.Opcodes;

/** Finds the methods of a class and of its supertypes whose calls a profile can count. */
final class HookableMethods {

  private HookableMethods() {}

  /** Returns each method as it stands after {@code entry of}, those of the nearest class first. */
  static List<String> of(String className, ClassFiles classes) {
    return classes.withSupers(className).stream()
        .flatMap(type ->
            classes.code(type.name()).orElseThrow().methods().stream()
                .filter(
                    method -> !method.is(Opcodes.ACC_SYNTHETIC) && canCount(method.name(), classes))
                .map(method -> method.name().phrase(Point.ENTRY).substring("entry of ".length()))
                .sorted())
        .toList();
  }

  private static boolean canCount(MethodName method, ClassFiles classes) {
    return !method.isConstructor()
        && HookPhrase.isPlace(method.phrase(Point.ENTRY))
        && classes.placementOfCounter(method, Point.ENTRY) instanceof Placement.At at
        && !at.sites().isEmpty();
  }
}
