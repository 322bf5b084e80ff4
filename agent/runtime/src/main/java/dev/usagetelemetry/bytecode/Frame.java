package dev.usagetelemetry.bytecode;

import dev.usagetelemetry.model.Hook;
import java.util.List;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;

/**
 * Knows which values a hook can capture in one method, and emits the instructions that push them,
 * boxed if need be. If the method assigns to a parameter, a hook at its exit sees the new value.
 */
public final class Frame {

  /**
   * The extra operand stack slots that an inserted call needs: the captured and the tested value,
   * the class and the hook's number.
   */
  public static final int EXTRA_STACK_SLOTS = 4;

  private final boolean isStatic;
  private final boolean isConstructor;
  private final Type[] arguments;
  private final Type returned;

  /** What the method does to the slots that the hook reads; empty if it leaves them intact. */
  private final List<ParameterSlot> followed;

  public Frame(int access, String name, String descriptor, List<ParameterSlot> followed) {
    this.followed = followed;
    this.isStatic = (access & Opcodes.ACC_STATIC) != 0;
    this.isConstructor = name.equals("<init>");
    this.arguments = Type.getArgumentTypes(descriptor);
    this.returned = Type.getReturnType(descriptor);
  }

  /**
   * Returns whether the arguments, return value or {@code this} that a hook uses are available at
   * its place in this method. In a static method, {@code this} counts as available and is null.
   */
  public boolean hasValuesFor(Hook hook) {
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

  /** Returns false for {@code this} in a static method, and true for any other parameter. */
  boolean hasSlot(int argument) {
    return argument != Hook.Taken.THIS || !isStatic;
  }

  int slotOf(int argument) {
    var slot = isStatic || argument == Hook.Taken.THIS ? 0 : 1;
    for (var i = 0; i < argument - 1; i++) {
      slot += arguments[i].getSize();
    }
    return slot;
  }

  Type typeOf(int argument, String owner) {
    return argument == Hook.Taken.THIS ? Type.getObjectType(owner) : arguments[argument - 1];
  }

  public void push(MethodVisitor to, Hook.Taken taken) {
    if (taken.isReturn()) {
      to.visitInsn(returned.getSize() == 2 ? Opcodes.DUP2 : Opcodes.DUP);
      box(to, returned);
    } else if (hasSlot(taken.argument())) {
      pushParameter(to, taken.argument());
    } else {
      to.visitInsn(Opcodes.ACONST_NULL);
    }
  }

  private void pushParameter(MethodVisitor to, int argument) {
    var type = typeOf(argument, "java/lang/Object");
    var slot = slotOf(argument);
    var needsNarrowing = false;
    for (var parameter : followed) {
      if (parameter.argument() == argument) {
        slot = parameter.isLost() ? parameter.slotOfCopy() : slot;
        needsNarrowing = parameter.needsNarrowing();
      }
    }
    to.visitVarInsn(type.getOpcode(Opcodes.ILOAD), slot);
    if (needsNarrowing) {
      to.visitInsn(type.getSort() == Type.BYTE ? Opcodes.I2B : Opcodes.I2C);
    }
    box(to, type);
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
