package dev.usagetelemetry.bytecode;

import java.util.BitSet;
import net.bytebuddy.jar.asm.Label;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Finds where a call of a Kotlin {@code suspend} function begins and ends.
 *
 * <p>The compiled method returns at each suspension, and is called again to resume. It first tests
 * whether its last argument is its own continuation, and creates a continuation only in the first
 * of these calls. It then stores {@code COROUTINE_SUSPENDED} in a variable, and returns that
 * variable whenever it suspends.
 */
public final class StateMachine extends MethodVisitor {

  private enum Expected {
    TYPE_TEST,
    CREATION,
    MARKER,
    VARIABLE,
    RETURNS,
    NOTHING
  }

  private final BitSet suspensions = new BitSet();

  private Expected expected = Expected.TYPE_TEST;
  private String continuation = "";
  private int marker;
  private int returns;
  private boolean hasJustLoadedMarker;

  private StateMachine() {
    super(Opcodes.ASM9);
  }

  /**
   * Creates an instance. The return type is the supertype, so that a server without coroutines
   * never loads this class.
   */
  static MethodVisitor visitor() {
    return new StateMachine();
  }

  boolean isFound() {
    return expected == Expected.RETURNS;
  }

  /**
   * Returns whether a call of {@code owner.method} constructs the Kotlin suspend function's
   * continuation, which happens when the function is first called and not when it is resumed.
   */
  public boolean beginsWith(String owner, String method) {
    return owner.equals(continuation) && method.equals(MethodName.CONSTRUCTOR);
  }

  /**
   * Returns whether a return instruction only suspends the Kotlin coroutine instead of ending it.
   *
   * @param number how many return instructions precede it in the method
   */
  public boolean suspendsAt(int number) {
    return suspensions.get(number);
  }

  @Override
  public void visitTypeInsn(int opcode, String type) {
    if (expected == Expected.TYPE_TEST) {
      expected = opcode == Opcodes.INSTANCEOF ? Expected.CREATION : Expected.NOTHING;
      continuation = type;
    }
    hasJustLoadedMarker = false;
  }

  @Override
  public void visitMethodInsn(
      int opcode, String owner, String method, String descriptor, boolean isInterface) {
    if (expected == Expected.CREATION && beginsWith(owner, method)) {
      expected = Expected.MARKER;
    } else if (expected == Expected.MARKER && method.equals("getCOROUTINE_SUSPENDED")) {
      expected = Expected.VARIABLE;
    }
    hasJustLoadedMarker = false;
  }

  @Override
  public void visitVarInsn(int opcode, int variable) {
    if (expected == Expected.VARIABLE) {
      expected = opcode == Opcodes.ASTORE ? Expected.RETURNS : Expected.NOTHING;
      marker = variable;
    }
    hasJustLoadedMarker = isFound() && opcode == Opcodes.ALOAD && variable == marker;
  }

  @Override
  public void visitJumpInsn(int opcode, Label target) {
    hasJustLoadedMarker = false;
  }

  @Override
  public void visitInsn(int opcode) {
    if (opcode == Opcodes.ARETURN) {
      suspensions.set(returns++, hasJustLoadedMarker);
    }
    hasJustLoadedMarker = false;
  }
}
