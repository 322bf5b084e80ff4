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
      var code = scope.has(name) && classes.has(name) ? classes.code(name).orElse(null) : null;
      if (code != null && isNamedAndConcrete(code)) {
        var isDeprecated = code.is(Opcodes.ACC_DEPRECATED);
        listed.add(new Listed(name, Listed.simpleName(name), List.of(name), isDeprecated));
      }
    }
    return listed;
  }

  private static boolean isNamedAndConcrete(ClassCode code) {
    return !code.is(Opcodes.ACC_ABSTRACT | Opcodes.ACC_INTERFACE | Opcodes.ACC_SYNTHETIC)
        && !code.isLocal();
  }
}
