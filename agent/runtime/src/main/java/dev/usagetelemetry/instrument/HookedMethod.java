package dev.usagetelemetry.instrument;

import dev.usagetelemetry.bytecode.Frame;
import dev.usagetelemetry.bytecode.StateMachine;
import dev.usagetelemetry.model.Hook;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;
import org.jspecify.annotations.Nullable;

/**
 * Inserts a call of the dispatcher (the agent's class in {@code java.lang}) for one hook, at a
 * method's entry or before each of its returns. The call leaves the operand stack as it was.
 *
 * <p>It is a plain call, since an {@code invokedynamic} would cost each server nine JDK classes
 * (contributing/decisions/0003).
 */
final class HookedMethod extends MethodVisitor {

  private static final String WITHOUT_CONDITION = "(Ljava/lang/Object;Ljava/lang/Class;I)V";
  private static final String WITH_CONDITION =
      "(Ljava/lang/Object;Ljava/lang/Object;Ljava/lang/Class;I)V";

  private static final String COUNTING = "(Ljava/lang/Object;Ljava/lang/Object;I)V";

  /** The largest stack size that a class file can state, and that an obfuscator may have stated. */
  private static final int MAX_STACK = 0xFFFF;

  private final String dispatcher;
  private final Frame frame;
  private final Hook hook;
  private final int number;

  /**
   * The state machine of a Kotlin coroutine, which shows where a call really begins and ends; null
   * for any other method.
   */
  private final @Nullable StateMachine coroutine;

  private int returns;

  HookedMethod(
      MethodVisitor next,
      String dispatcher,
      Frame frame,
      Hook hook,
      int number,
      @Nullable StateMachine coroutine) {
    super(Opcodes.ASM9, next);
    this.dispatcher = dispatcher;
    this.frame = frame;
    this.hook = hook;
    this.number = number;
    this.coroutine = coroutine;
  }

  @Override
  public void visitCode() {
    super.visitCode();
    if (hook.point() == Hook.Point.ENTRY && coroutine == null) {
      signal();
    }
  }

  @Override
  public void visitMethodInsn(
      int opcode, String owner, String method, String descriptor, boolean isInterface) {
    super.visitMethodInsn(opcode, owner, method, descriptor, isInterface);
    if (hook.point() == Hook.Point.ENTRY
        && coroutine != null
        && coroutine.beginsWith(owner, method)) {
      signal();
    }
  }

  @Override
  public void visitInsn(int opcode) {
    var isReturn = opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN;
    if (isReturn
        && hook.point() == Hook.Point.EXIT
        && (coroutine == null || !coroutine.suspendsAt(returns++))) {
      signal();
    }
    super.visitInsn(opcode);
  }

  private void signal() {
    var condition = hook.condition();
    var tested = condition == null ? null : condition.tested();
    if (hook.counts()) {
      push(hook.takesValue() ? hook.valueToCapture() : null, tested);
      call("count", COUNTING);
      return;
    }
    if (tested == null) {
      push(hook.valueToCapture());
    } else {
      push(hook.valueToCapture(), tested);
    }
    mv.visitLdcInsn(Type.getObjectType(hook.className().replace('.', '/')));
    call("signal", tested == null ? WITHOUT_CONDITION : WITH_CONDITION);
  }

  /**
   * Emits code that leaves the captured value and, above it, the tested value on the operand stack.
   * The method's return value can be copied only while it is on top, so it is handled first.
   */
  private void push(Hook.@Nullable Taken taken, Hook.@Nullable Taken tested) {
    if (taken == null || !taken.isReturn()) {
      push(tested);
      push(taken);
      mv.visitInsn(Opcodes.SWAP);
    } else if (tested != null && tested.isReturn()) {
      push(taken);
      mv.visitInsn(Opcodes.DUP);
    } else {
      push(taken);
      push(tested);
    }
  }

  private void push(Hook.@Nullable Taken value) {
    if (value == null) {
      mv.visitInsn(Opcodes.ACONST_NULL);
    } else {
      frame.push(mv, value);
    }
  }

  private void call(String method, String descriptor) {
    mv.visitIntInsn(Opcodes.SIPUSH, number);
    mv.visitMethodInsn(Opcodes.INVOKESTATIC, dispatcher, method, descriptor, false);
  }

  @Override
  public void visitMaxs(int maxStack, int maxLocals) {
    super.visitMaxs(Math.min(maxStack + Frame.EXTRA_STACK_SLOTS, MAX_STACK), maxLocals);
  }
}
