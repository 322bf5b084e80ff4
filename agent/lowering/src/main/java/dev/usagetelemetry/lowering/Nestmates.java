package dev.usagetelemetry.lowering;

import java.util.Map;
import java.util.Optional;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Rewrites access to private members of nested classes, which the JVM allows only since Java 11.
 * Fields and constructors become package-private, and methods get a static accessor.
 */
final class Nestmates {

  private final Map<String, ClassNode> classes;

  Nestmates(Map<String, ClassNode> classes) {
    this.classes = classes;
  }

  void openFieldsFor(ClassNode user, MethodNode method) {
    for (var instruction : method.instructions) {
      if (instruction instanceof FieldInsnNode use && !use.owner.equals(user.name)) {
        Optional.ofNullable(classes.get(use.owner)).stream()
            .flatMap(owner -> owner.fields.stream())
            .filter(field -> field.name.equals(use.name))
            .forEach(field -> field.access &= ~Opcodes.ACC_PRIVATE);
      }
    }
  }

  /**
   * Returns an equivalent call that Java 8 allows from {@code caller}. Another class's private
   * method is called through an accessor, and its private constructor is made package-private.
   */
  Handle reachable(ClassNode caller, Handle call) {
    var owner = classes.get(call.getOwner());
    if (owner == null) {
      return call;
    }
    var method = Calls.declared(owner, call.getName(), call.getDesc()).orElse(null);
    if (method == null || (method.access & Opcodes.ACC_PRIVATE) == 0) {
      return call;
    }
    var isOwn = owner.name.equals(caller.name);
    if (method.name.equals("<init>")) {
      method.access &= isOwn ? ~0 : ~Opcodes.ACC_PRIVATE;
      return call;
    } else if (!isOwn) {
      return accessor(owner, method);
    }
    return Calls.isVirtual(call)
        ? new Handle(
            Opcodes.H_INVOKESPECIAL, owner.name, method.name, method.desc, call.isInterface())
        : call;
  }

  /**
   * Returns a static accessor for a private method, and generates it if needed. The method itself
   * stays private, because a subclass could otherwise override it by accident.
   */
  private static Handle accessor(ClassNode owner, MethodNode method) {
    var isStatic = (method.access & Opcodes.ACC_STATIC) != 0;
    var name = (isStatic ? "static$" : "access$") + method.name;
    var descriptor = isStatic ? method.desc : Calls.withReceiver(owner.name, method.desc);
    if (Calls.declared(owner, name, descriptor).isEmpty()) {
      var isInterface = Calls.isInterface(owner);
      var code = Calls.addStatic(owner, isInterface ? Opcodes.ACC_PUBLIC : 0, name, descriptor);
      code.loadArgs();
      var opcode = isStatic ? Opcodes.INVOKESTATIC : Opcodes.INVOKESPECIAL;
      code.visitMethodInsn(opcode, owner.name, method.name, method.desc, isInterface);
      code.returnValue();
    }
    return Calls.toStatic(owner, name, descriptor);
  }
}
