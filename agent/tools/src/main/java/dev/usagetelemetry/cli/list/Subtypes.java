package dev.usagetelemetry.cli.list;

import dev.usagetelemetry.bytecode.ClassCode;
import dev.usagetelemetry.cli.classfile.ClassFiles;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Expands {@code subtypes of TYPE} in a profile into the concrete classes of that type, without
 * anonymous, local and synthetic ones.
 */
final class Subtypes {

  private Subtypes() {}

  static List<Listed> in(ClassFiles classes, Scope scope) {
    var names = new HashSet<>(classes.subtypesOf(scope.subject()));
    names.add(scope.subject());
    var listed = new ArrayList<Listed>();
    for (var name : names) {
      if (scope.has(name) && classes.names().contains(name)) {
        classes
            .code(name)
            .filter(Subtypes::isNamedAndConcrete)
            .map(
                code ->
                    new Listed(name, Listed.simpleName(name), List.of(name), isDeprecated(code)))
            .ifPresent(listed::add);
      }
    }
    return listed;
  }

  private static boolean isNamedAndConcrete(ClassCode code) {
    return !code.is(Opcodes.ACC_ABSTRACT | Opcodes.ACC_INTERFACE | Opcodes.ACC_SYNTHETIC)
        && !code.isLocal();
  }

  private static boolean isDeprecated(ClassCode code) {
    return code.is(Opcodes.ACC_DEPRECATED);
  }
}
