package dev.usagetelemetry.bytecode;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import net.bytebuddy.jar.asm.AnnotationVisitor;
import net.bytebuddy.jar.asm.Handle;
import net.bytebuddy.jar.asm.Label;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;
import org.jspecify.annotations.Nullable;

/**
 * Collects the patterns that compilers leave in one method, such as forwarding calls and tail
 * recursion, while its instructions are read.
 */
public final class MethodCode extends MethodVisitor {

  private static final String GROOVY_TAIL_CALL =
      "org/codehaus/groovy/transform/tailrec/GotoRecurHereException";

  private final MethodName name;
  private final int access;

  /** The number of local variable slots that hold {@code this} and the arguments. */
  private final int parameterSlots;

  private final Set<String> annotations = new HashSet<>();
  private final List<MethodName> calls = new ArrayList<>();
  private final List<MethodName> superCalls = new ArrayList<>();
  private final Set<String> typesOfLambdas = new HashSet<>();
  private final Set<Label> passed = new HashSet<>();
  private final BitSet read = new BitSet();
  private final BitSet assigned = new BitSet();

  private @Nullable Label labelAtTheEnd;
  private int ownInstances;
  private int callsBeforeFirstBranch;
  private boolean hasBranched;
  private boolean hasLines;
  private boolean isInline;
  private boolean jumpsBackWithNewArguments;
  private boolean catchesGroovyTailCall;
  private boolean hasJustAssignedParameter;

  MethodCode(MethodName name, int access) {
    super(Opcodes.ASM9);
    this.name = name;
    this.access = access;
    if (isSuspend()) {
      mv = StateMachine.visitor();
    }
    var withThis = Type.getArgumentsAndReturnSizes(name.descriptor()) >> 2;
    this.parameterSlots = is(Opcodes.ACC_STATIC) ? withThis - 1 : withThis;
  }

  public MethodName name() {
    return name;
  }

  int access() {
    return access;
  }

  public boolean is(int flags) {
    return (access & flags) != 0;
  }

  public boolean hasBody() {
    return !is(Opcodes.ACC_ABSTRACT | Opcodes.ACC_NATIVE);
  }

  public Set<String> annotations() {
    return annotations;
  }

  public List<MethodName> calls() {
    return calls;
  }

  /**
   * Returns the methods that this method calls before its first branch, and so in every run that
   * does not throw.
   */
  public List<MethodName> certainCalls() {
    return calls.subList(0, callsBeforeFirstBranch);
  }

  /**
   * Returns the {@code super.method()} calls and the calls of other classes' constructors that this
   * method makes before its first branch.
   */
  public List<MethodName> certainSuperCalls() {
    return superCalls;
  }

  public Set<String> typesOfLambdas() {
    return typesOfLambdas;
  }

  /** Returns whether this method is a constructor that begins with {@code this(...)}. */
  boolean delegates() {
    var ownConstructors = 0;
    for (var call : calls) {
      ownConstructors += call.isConstructor() && call.owner().equals(name.owner()) ? 1 : 0;
    }
    return name.isConstructor() && ownConstructors > ownInstances;
  }

  boolean isSuspend() {
    return name.descriptor().endsWith("Lkotlin/coroutines/Continuation;)Ljava/lang/Object;");
  }

  /**
   * Returns the state machine that Kotlin has generated for a {@code suspend} function; null if the
   * method has none.
   */
  public @Nullable StateMachine stateMachine() {
    return mv instanceof StateMachine machine && machine.isFound() ? machine : null;
  }

  boolean hasLines() {
    return hasLines;
  }

  boolean isInline() {
    return isInline;
  }

  /**
   * Returns whether the compiler has turned this method's tail recursion into a loop.
   *
   * @param hasConstantParameters whether the language forbids assigning to parameters, as Kotlin
   *     and Scala do, so that assigning one and jumping back proves a recursive call
   */
  boolean isTailRecursive(boolean hasConstantParameters) {
    return catchesGroovyTailCall || (hasConstantParameters && jumpsBackWithNewArguments);
  }

  boolean readsLastParameter() {
    return read.get(parameterSlots - 1);
  }

  boolean assignsFirstVariable() {
    return assigned.get(0);
  }

  @Override
  public @Nullable AnnotationVisitor visitAnnotation(String descriptor, boolean visible) {
    annotations.add(Type.getType(descriptor).getClassName());
    return null;
  }

  @Override
  public void visitTryCatchBlock(Label start, Label end, Label handler, @Nullable String type) {
    catchesGroovyTailCall |= GROOVY_TAIL_CALL.equals(type);
  }

  @Override
  public void visitLabel(Label label) {
    passed.add(label);
    labelAtTheEnd = label;
  }

  @Override
  public void visitInsn(int opcode) {
    labelAtTheEnd = null;
    super.visitInsn(opcode);
  }

  @Override
  public void visitLineNumber(int line, Label start) {
    hasLines = true;
  }

  @Override
  public void visitVarInsn(int opcode, int variable) {
    if (opcode >= Opcodes.ISTORE && opcode <= Opcodes.ASTORE) {
      assign(variable);
    } else {
      read.set(variable);
    }
    super.visitVarInsn(opcode, variable);
  }

  @Override
  public void visitIincInsn(int variable, int increment) {
    assign(variable);
  }

  private void assign(int variable) {
    assigned.set(variable);
    hasJustAssignedParameter |= variable < parameterSlots;
  }

  @Override
  public void visitJumpInsn(int opcode, Label target) {
    jumpsBackWithNewArguments |=
        opcode == Opcodes.GOTO && hasJustAssignedParameter && passed.contains(target);
    hasJustAssignedParameter = false;
    hasBranched = true;
    super.visitJumpInsn(opcode, target);
  }

  @Override
  public void visitTableSwitchInsn(int min, int max, Label otherwise, Label... targets) {
    hasBranched = true;
  }

  @Override
  public void visitLookupSwitchInsn(Label otherwise, int[] keys, Label[] targets) {
    hasBranched = true;
  }

  @Override
  public void visitInvokeDynamicInsn(
      String method, String descriptor, Handle bootstrap, Object... arguments) {
    if (bootstrap.getOwner().equals("java/lang/invoke/LambdaMetafactory")) {
      typesOfLambdas.add(Type.getReturnType(descriptor).getClassName());
    }
  }

  @Override
  public void visitTypeInsn(int opcode, String type) {
    ownInstances += opcode == Opcodes.NEW && type.equals(name.owner()) ? 1 : 0;
    super.visitTypeInsn(opcode, type);
  }

  @Override
  public void visitMethodInsn(
      int opcode, String owner, String method, String descriptor, boolean isInterface) {
    var call = new MethodName(owner, method, descriptor);
    calls.add(call);
    callsBeforeFirstBranch += hasBranched ? 0 : 1;
    if (opcode == Opcodes.INVOKESPECIAL && !hasBranched && !owner.equals(name.owner())) {
      superCalls.add(call);
    }
    hasJustAssignedParameter = false;
    super.visitMethodInsn(opcode, owner, method, descriptor, isInterface);
  }

  @Override
  public void visitLocalVariable(
      String variable,
      String descriptor,
      @Nullable String signature,
      Label start,
      Label end,
      int index) {
    // Kotlin marks an inline function with a local variable of this name that lasts to the method's
    // end. In a caller, such a variable covers only the inlined code.
    isInline |=
        variable.equals("$i$f$" + name.name())
            && index == parameterSlots
            && (end.equals(labelAtTheEnd) || isSuspend());
  }
}
