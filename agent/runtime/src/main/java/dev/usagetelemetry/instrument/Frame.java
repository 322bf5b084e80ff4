package dev.usagetelemetry.instrument;

import dev.usagetelemetry.bytecode.MethodCode;
import dev.usagetelemetry.model.Hook;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;

/**
 * Emits the instructions that push the values which a hook can capture in one method, boxed if need
 * be. If the method assigns to a parameter, a hook at its exit sees the new value.
 */
final class Frame {

  /**
   * The extra operand stack slots that an inserted call needs: the captured and the tested value,
   * the class and the hook's number.
   */
  static final int EXTRA_STACK_SLOTS = 4;

  private final boolean isStatic;
  private final boolean isConstructor;
  private final Type[] arguments;
  private final Type returned;

  Frame(boolean isStatic, String name, String descriptor) {
    this.isStatic = isStatic;
    this.isConstructor = name.equals("<init>");
    this.arguments = Type.getArgumentTypes(descriptor);
    this.returned = Type.getReturnType(descriptor);
  }

  static Frame of(MethodCode method) {
    var name = method.name();
    return new Frame(method.is(Opcodes.ACC_STATIC), name.name(), name.descriptor());
  }

  /**
   * Returns whether the arguments, return value or {@code this} that a hook uses are available at
   * its place in this method. In a static method, {@code this} counts as available and is null.
   */
  boolean hasValuesFor(Hook hook) {
    var condition = hook.condition();
    return (!hook.takesValue() || hasValuesFor(hook.valueToCapture(), hook.point()))
        && (condition == null || hasValuesFor(condition.tested(), hook.point()));
  }

  private boolean hasValuesFor(Hook.Taken taken, Hook.Point point) {
    if (taken.isReturn()) {
      return point == Hook.Point.EXIT && returned.getSort() != Type.VOID;
    }
    if (taken.argument() == Hook.Taken.THIS) {
      // Before super() has returned, `this` is not initialized yet.
      return !(isConstructor && point == Hook.Point.ENTRY);
    }
    return taken.argument() <= arguments.length;
  }

  void push(MethodVisitor to, Hook.Taken taken) {
    if (taken.isReturn()) {
      to.visitInsn(returned.getSize() == 2 ? Opcodes.DUP2 : Opcodes.DUP);
      box(to, returned);
    } else if (taken.argument() == Hook.Taken.THIS) {
      if (isStatic) {
        to.visitInsn(Opcodes.ACONST_NULL);
      } else {
        to.visitVarInsn(Opcodes.ALOAD, 0);
      }
    } else {
      var type = arguments[taken.argument() - 1];
      to.visitVarInsn(type.getOpcode(Opcodes.ILOAD), local(taken.argument()));
      box(to, type);
    }
  }

  private int local(int argument) {
    var local = isStatic ? 0 : 1;
    for (var i = 0; i < argument - 1; i++) {
      local += arguments[i].getSize();
    }
    return local;
  }

  private static void box(MethodVisitor to, Type type) {
    var wrapper =
        switch (type.getSort()) {
          case Type.BOOLEAN -> "java/lang/Boolean";
          case Type.CHAR -> "java/lang/Character";
          case Type.BYTE -> "java/lang/Byte";
          case Type.SHORT -> "java/lang/Short";
          case Type.INT -> "java/lang/Integer";
          case Type.LONG -> "java/lang/Long";
          case Type.FLOAT -> "java/lang/Float";
          case Type.DOUBLE -> "java/lang/Double";
          default -> "";
        };
    if (!wrapper.isEmpty()) {
      to.visitMethodInsn(
          Opcodes.INVOKESTATIC,
          wrapper,
          "valueOf",
          "(" + type.getDescriptor() + ")L" + wrapper + ";",
          false);
    }
  }
}
