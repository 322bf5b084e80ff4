package dev.usagetelemetry.instrument;

import dev.usagetelemetry.model.Hook;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;
import org.jspecify.annotations.Nullable;

/**
 * Adds one call to a method for each of its hooks, and changes nothing else.
 *
 * <p>At the chosen point, the woven code pushes the captured value as an {@code Object} (and, for a
 * hook with a condition, the tested value as a second one), its own class and the number of the
 * hook, and calls the dispatcher, which returns nothing. After that, the stack is as before. Only
 * method bodies change, not members or stack frames, so the same code works for a class that is
 * being loaded and for one that is retransformed later.
 *
 * <p>This is a plain call, since an {@code invokedynamic} would cost each server nine JDK classes
 * (docs/decisions/0003).
 *
 * <p>The weaver uses Byte Buddy's ASM layer directly: on a cold JVM, weaving a class costs 26
 * classes and about 20 ms this way, compared with 680 classes and 220 ms with {@code decorate} and
 * {@code Advice} (measurements in docs/decisions/0002).
 */
final class Weaver {

  /** Since Java 5, bytecode can push a class constant. */
  private static final int OLDEST_CLASS_FILE = Opcodes.V1_5;

  /**
   * The newest that ASM reads. Newer class files rarely contain anything new, so the weaver reads
   * them as this version. If one does, ASM refuses it and the host runs it unchanged.
   */
  private static final byte NEWEST_CLASS_FILE = Opcodes.V27;

  /** Index of the low byte of a class file's major version: JVMS 4.1. */
  private static final int VERSION = 7;

  private static final String WITHOUT_CONDITION = "(Ljava/lang/Object;Ljava/lang/Class;I)V";
  private static final String WITH_CONDITION =
      "(Ljava/lang/Object;Ljava/lang/Object;Ljava/lang/Class;I)V";

  private static final String COUNTING = "(Ljava/lang/Object;Ljava/lang/Object;I)V";

  private final String dispatcher;
  private final Function<Hook, Integer> numbers;
  private final SignalReceiver receiver;

  /**
   * @param dispatcher internal name of the class whose {@code signal} is called
   * @param numbers assigns a number to each hook
   * @param receiver gets the result for the hooks
   */
  Weaver(String dispatcher, Function<Hook, Integer> numbers, SignalReceiver receiver) {
    this.dispatcher = dispatcher;
    this.numbers = numbers;
    this.receiver = receiver;
  }

  /**
   * Weaves the hooks of one class and reports the result to the receiver.
   *
   * @return the changed class file, null when nothing was changed
   */
  byte @Nullable [] weave(byte[] classFile, List<Hook> hooks) {
    var version = classFile[VERSION];
    if (version <= NEWEST_CLASS_FILE) {
      return weaveKnown(classFile, hooks);
    }
    var readable = classFile.clone();
    readable[VERSION] = NEWEST_CLASS_FILE;
    var woven = weaveKnown(readable, hooks);
    if (woven != null) {
      woven[VERSION] = version;
    }
    return woven;
  }

  private byte @Nullable [] weaveKnown(byte[] classFile, List<Hook> hooks) {
    var reader = new ClassReader(classFile);
    var placed = new ArrayList<Hook>();
    var writer = new ClassWriter(reader, 0);
    if (classFile[VERSION] >= OLDEST_CLASS_FILE) {
      reader.accept(new HookedClass(writer, reader.getClassName(), hooks, placed), 0);
    }
    var unavailable = new ArrayList<Hook>();
    for (var hook : hooks) {
      if (!hook.isIn(placed)) {
        unavailable.add(hook);
      }
    }
    receiver.woven(placed, unavailable);
    return placed.isEmpty() ? null : writer.toByteArray();
  }

  private final class HookedClass extends ClassVisitor {
    private final String name;
    private final List<Hook> hooks;
    private final List<Hook> placed;

    HookedClass(ClassVisitor next, String name, List<Hook> hooks, List<Hook> placed) {
      super(Opcodes.ASM9, next);
      this.name = name;
      this.hooks = hooks;
      this.placed = placed;
    }

    @Override
    public MethodVisitor visitMethod(
        int access,
        String method,
        String descriptor,
        @Nullable String signature,
        String @Nullable [] exceptions) {
      var next = super.visitMethod(access, method, descriptor, signature, exceptions);
      if ((access & (Opcodes.ACC_ABSTRACT | Opcodes.ACC_NATIVE)) != 0) {
        return next;
      }
      var frame = new Frame(access, method, descriptor);
      for (var hook : hooks) {
        // A bridge method calls the real one, so each call would count twice.
        var isCountedBridge = hook.counts() && (access & Opcodes.ACC_BRIDGE) != 0;
        if (hook.matches(method, descriptor) && frame.hasValuesFor(hook) && !isCountedBridge) {
          if (!hook.isIn(placed)) {
            placed.add(hook);
          }
          next = new HookedMethod(next, name, frame, hook, numbers.apply(hook));
        }
      }
      return next;
    }
  }

  private final class HookedMethod extends MethodVisitor {
    private final String host;
    private final Frame frame;
    private final Hook hook;
    private final int number;

    HookedMethod(MethodVisitor next, String host, Frame frame, Hook hook, int number) {
      super(Opcodes.ASM9, next);
      this.host = host;
      this.frame = frame;
      this.hook = hook;
      this.number = number;
    }

    @Override
    public void visitCode() {
      super.visitCode();
      if (hook.point() == Hook.Point.ENTRY) {
        signal();
      }
    }

    @Override
    public void visitInsn(int opcode) {
      var normalExit = opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN;
      if (normalExit && hook.point() == Hook.Point.EXIT) {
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
      mv.visitLdcInsn(Type.getObjectType(host));
      call("signal", tested == null ? WITHOUT_CONDITION : WITH_CONDITION);
    }

    /** A return value can only be copied while it is on top, so it comes first. */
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
      super.visitMaxs(maxStack + Frame.DEEPEST_PUSH, maxLocals);
    }
  }
}
