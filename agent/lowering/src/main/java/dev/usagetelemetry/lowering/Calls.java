package dev.usagetelemetry.lowering;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Helpers for rewriting calls in bytecode. ASM's {@code Handle} represents both a call instruction
 * and a method reference, so that the same code rewrites both.
 */
final class Calls {

  private static final Map<Integer, Integer> TAGS =
      Map.of(
          Opcodes.INVOKEVIRTUAL, Opcodes.H_INVOKEVIRTUAL,
          Opcodes.INVOKESTATIC, Opcodes.H_INVOKESTATIC,
          Opcodes.INVOKESPECIAL, Opcodes.H_INVOKESPECIAL,
          Opcodes.INVOKEINTERFACE, Opcodes.H_INVOKEINTERFACE);

  private Calls() {}

  static Handle of(MethodInsnNode call) {
    var tag = Objects.requireNonNull(TAGS.get(call.getOpcode()));
    return new Handle(tag, call.owner, call.name, call.desc, call.itf);
  }

  static boolean isVirtual(Handle call) {
    return call.getTag() == Opcodes.H_INVOKEVIRTUAL || call.getTag() == Opcodes.H_INVOKEINTERFACE;
  }

  /**
   * Returns the descriptor of a static equivalent of an instance method, with the receiver as its
   * first parameter.
   */
  static String withReceiver(String receiver, String descriptor) {
    return "(L" + receiver + ";" + descriptor.substring(1);
  }

  static GeneratorAdapter addStatic(ClassNode to, int access, String name, String descriptor) {
    var method =
        new MethodNode(
            access | Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC, name, descriptor, null, null);
    to.methods.add(method);
    return new GeneratorAdapter(method, method.access, name, descriptor);
  }

  static Handle toStatic(ClassNode owner, String name, String descriptor) {
    return new Handle(Opcodes.H_INVOKESTATIC, owner.name, name, descriptor, isInterface(owner));
  }

  static boolean isInterface(ClassNode type) {
    return (type.access & Opcodes.ACC_INTERFACE) != 0;
  }

  static Optional<MethodNode> declared(ClassNode in, String name, String descriptor) {
    return in.methods.stream()
        .filter(method -> method.name.equals(name) && method.desc.equals(descriptor))
        .findFirst();
  }

  static void replace(MethodNode method, UnaryOperator<Handle> target) {
    for (var instruction : method.instructions) {
      if (instruction instanceof MethodInsnNode call) {
        var to = target.apply(of(call));
        TAGS.forEach(
            (opcode, tag) -> call.setOpcode(tag == to.getTag() ? opcode : call.getOpcode()));
        call.owner = to.getOwner();
        call.name = to.getName();
        call.desc = to.getDesc();
        call.itf = to.isInterface();
      } else if (instruction instanceof InvokeDynamicInsnNode lambda) {
        replace(lambda, target);
      }
    }
  }

  private static void replace(InvokeDynamicInsnNode lambda, UnaryOperator<Handle> target) {
    for (var i = 0; i < lambda.bsmArgs.length; i++) {
      if (lambda.bsmArgs[i] instanceof Handle from) {
        var to = target.apply(from);
        lambda.bsmArgs[i] = to;
        var captured = Type.getArgumentTypes(lambda.desc);
        if (isVirtual(from) && to.getTag() == Opcodes.H_INVOKESTATIC && captured.length > 0) {
          // A bound method reference now captures its receiver as a static method's argument, whose
          // type must match the parameter exactly.
          captured[0] = Type.getArgumentTypes(to.getDesc())[0];
          lambda.desc = Type.getMethodDescriptor(Type.getReturnType(lambda.desc), captured);
        }
      }
    }
  }
}
