package dev.usagetelemetry.bytecode;

import dev.usagetelemetry.model.Hook;
import java.util.StringJoiner;
import net.bytebuddy.jar.asm.Type;

/**
 * A reference to a method, as a bytecode instruction has it.
 *
 * @param owner the internal name of the method's class
 */
public record MethodName(String owner, String name, String descriptor) {

  static final String CONSTRUCTOR = "<init>";

  public String className() {
    return owner.replace('/', '.');
  }

  public boolean isConstructor() {
    return name.equals(CONSTRUCTOR);
  }

  /** Returns the parameter part of the method's descriptor, such as {@code (IJ)}. */
  public String parameters() {
    return descriptor.substring(0, descriptor.indexOf(')') + 1);
  }

  public boolean isNamedBy(Hook hook) {
    return hook.matches(name, descriptor) && hook.className().equals(className());
  }

  /**
   * Returns the phrase with which a profile would hook this method, such as {@code entry of
   * a.B.start(int)}.
   */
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
