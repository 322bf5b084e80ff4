package dev.usagetelemetry.bytecode;

import dev.usagetelemetry.model.Hook;
import java.util.StringJoiner;
import net.bytebuddy.jar.asm.Type;

/**
 * A method as an instruction names it.
 *
 * @param owner the internal name of its class
 */
public record MethodName(String owner, String name, String descriptor) {

  static final String CONSTRUCTOR = "<init>";

  /** The name of its class, with dots. */
  public String className() {
    return owner.replace('/', '.');
  }

  public boolean isConstructor() {
    return name.equals(CONSTRUCTOR);
  }

  /** The first part of its descriptor, as a hook has it. */
  public String parameters() {
    return descriptor.substring(0, descriptor.indexOf(')') + 1);
  }

  /** Whether a hook's class, name and parameters fit it. */
  public boolean isNamedBy(Hook hook) {
    return hook.matches(name, descriptor) && hook.className().equals(className());
  }

  /** As a profile names a point of it: {@code entry of a.B.start(int)}. */
  public String phrase(Hook.Point point) {
    var parameters = new StringJoiner(", ", "(", ")");
    for (var type : Type.getArgumentTypes(descriptor)) {
      parameters.add(type.getClassName());
    }
    if (isConstructor()) {
      return "construction of " + className() + parameters;
    }
    var where = point == Hook.Point.ENTRY ? "entry of " : "exit of ";
    return where + className() + "." + name + parameters;
  }
}
