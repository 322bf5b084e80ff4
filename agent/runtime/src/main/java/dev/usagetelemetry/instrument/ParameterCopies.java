package dev.usagetelemetry.instrument;

import dev.usagetelemetry.bytecode.ParameterSlot;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Copies the parameters that a method loses before a hook reads them into new local variables, at
 * the method's entry, and adds these variables to each stack frame. It needs expanded frames.
 */
final class ParameterCopies extends MethodVisitor {

  private final SortedMap<Integer, ParameterSlot> bySlotOfCopy = new TreeMap<>();

  private ParameterCopies(MethodVisitor next, List<ParameterSlot> lost) {
    super(Opcodes.ASM9, next);
    for (var parameter : lost) {
      bySlotOfCopy.put(parameter.slotOfCopy(), parameter);
    }
  }

  /** The return type is the supertype, so that a server without copies never loads this class. */
  static MethodVisitor visitor(MethodVisitor next, List<ParameterSlot> lost) {
    return new ParameterCopies(next, lost);
  }

  @Override
  public void visitCode() {
    super.visitCode();
    for (var parameter : bySlotOfCopy.values()) {
      super.visitVarInsn(parameter.type().getOpcode(Opcodes.ILOAD), parameter.slot());
      super.visitVarInsn(parameter.type().getOpcode(Opcodes.ISTORE), parameter.slotOfCopy());
    }
  }

  @Override
  public void visitFrame(int kind, int count, Object[] locals, int depth, Object[] stack) {
    var all = new ArrayList<>(Arrays.asList(locals).subList(0, count));
    // In a constructor, the copy of "this" is as uninitialized as the original until super().
    var isBeforeSuper =
        all.contains(Opcodes.UNINITIALIZED_THIS)
            || Arrays.asList(stack).subList(0, depth).contains(Opcodes.UNINITIALIZED_THIS);
    var used = 0;
    for (var type : all) {
      used += ParameterSlot.sizeOf(type);
    }
    for (var parameter : bySlotOfCopy.values()) {
      for (; used < parameter.slotOfCopy(); used++) {
        all.add(Opcodes.TOP);
      }
      var isUninitialized = isBeforeSuper && parameter.slot() == 0;
      all.add(isUninitialized ? Opcodes.UNINITIALIZED_THIS : parameter.typeInFrames());
      used += parameter.type().getSize();
    }
    super.visitFrame(kind, all.size(), all.toArray(), depth, stack);
  }

  @Override
  public void visitMaxs(int maxStack, int maxLocals) {
    var needed = maxLocals;
    for (var parameter : bySlotOfCopy.values()) {
      needed = parameter.slotOfCopy() + parameter.type().getSize();
    }
    // The hook has already made room on the operand stack.
    super.visitMaxs(maxStack, needed);
  }
}
