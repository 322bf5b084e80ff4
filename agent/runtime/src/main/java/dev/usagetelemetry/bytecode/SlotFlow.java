package dev.usagetelemetry.bytecode;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.bytebuddy.jar.asm.Label;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import org.jspecify.annotations.Nullable;

/**
 * Follows the content of one local variable slot along a method's jumps and exception handlers, as
 * the verifier does in a class file without stack frames (JVMS 4.10.2).
 *
 * <p>It builds a graph whose nodes are the slot's states, such as that at a label or after a store.
 * An edge leads to each state that the content can become part of.
 */
final class SlotFlow extends MethodVisitor {

  private final Object cleared = new Object();
  private final Object atHooks = new Object();
  private final Object afterSubroutines = new Object();
  private final Map<Object, List<Object>> edges = new HashMap<>();

  /** The start, the end and the handler of each {@code try} block. */
  private final List<Label[]> tryBlocks = new ArrayList<>();

  private final Set<Label> passed = new HashSet<>();
  private final Set<Label> subroutines = new HashSet<>();

  private Object state = new Object();
  private boolean hasReturnAddress;

  SlotFlow(@Nullable MethodVisitor next) {
    super(Opcodes.ASM9, next);
  }

  /** Records that the slot gets a usable value here. */
  void fill() {
    enter(new Object());
  }

  /** Records that the slot has no usable value from here on. */
  void clear() {
    enter(cleared);
  }

  /** Records that a hook reads the slot here. */
  void read() {
    connect(state, atHooks);
  }

  /** Returns whether a store at this point would save the return address of a {@code jsr}. */
  boolean hasReturnAddress() {
    return hasReturnAddress;
  }

  /** Returns whether a path leads from a {@link #clear} to a {@link #read} without a fill. */
  boolean isReadWhenCleared() {
    var reached = new HashSet<>(List.of(cleared));
    var pending = new ArrayList<>(List.of(cleared));
    while (!pending.isEmpty()) {
      for (var next : edges.getOrDefault(pending.remove(pending.size() - 1), List.of())) {
        if (reached.add(next)) {
          pending.add(next);
        }
      }
    }
    return reached.contains(atHooks);
  }

  private void enter(Object next) {
    state = next;
    for (var block : tryBlocks) {
      if (passed.contains(block[0]) && !passed.contains(block[1])) {
        connect(state, block[2]);
      }
    }
  }

  private void connect(Object from, Object to) {
    var targets = edges.getOrDefault(from, new ArrayList<>());
    targets.add(to);
    edges.put(from, targets);
  }

  /** Ends a block whose last instruction does not continue with the next, but with these states. */
  private void leave(Object... targets) {
    for (var target : targets) {
      connect(state, target);
    }
    state = new Object();
  }

  @Override
  public void visitTryCatchBlock(Label start, Label end, Label handler, @Nullable String type) {
    tryBlocks.add(new Label[] {start, end, handler});
    super.visitTryCatchBlock(start, end, handler, type);
  }

  @Override
  public void visitLabel(Label label) {
    passed.add(label);
    hasReturnAddress |= subroutines.contains(label);
    connect(state, label);
    enter(label);
    super.visitLabel(label);
  }

  @Override
  public void visitJumpInsn(int opcode, Label target) {
    connect(state, target);
    if (opcode == Opcodes.GOTO) {
      leave();
    } else if (opcode == Opcodes.JSR) {
      subroutines.add(target);
      var resumed = new Object();
      connect(state, resumed);
      connect(afterSubroutines, resumed);
      enter(resumed);
    }
    super.visitJumpInsn(opcode, target);
  }

  @Override
  public void visitVarInsn(int opcode, int variable) {
    hasReturnAddress = false;
    if (opcode == Opcodes.RET) {
      leave(afterSubroutines);
    }
    super.visitVarInsn(opcode, variable);
  }

  @Override
  public void visitInsn(int opcode) {
    if (opcode == Opcodes.ATHROW || (opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN)) {
      leave();
    }
    super.visitInsn(opcode);
  }

  @Override
  public void visitTableSwitchInsn(int min, int max, Label otherwise, Label... targets) {
    connect(state, otherwise);
    leave((Object[]) targets);
    super.visitTableSwitchInsn(min, max, otherwise, targets);
  }

  @Override
  public void visitLookupSwitchInsn(Label otherwise, int[] keys, Label[] targets) {
    connect(state, otherwise);
    leave((Object[]) targets);
    super.visitLookupSwitchInsn(otherwise, keys, targets);
  }
}
