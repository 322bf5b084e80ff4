package dev.usagetelemetry.cli.classfile;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.Label;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;
import org.jspecify.annotations.Nullable;

/** Finds the first instruction of one method's body that does more than read. */
final class BodyEffect extends MethodVisitor {

  /** Scala's {@code lazy val}. */
  private static final String COMPUTED_ONCE = "$lzycompute";

  /**
   * What a method inherits from those that have led to it.
   *
   * @param depth how many they are
   * @param made the classes of which they have made objects, which nobody else has
   */
  record Caller(int depth, Set<String> made) {
    static final Caller NONE = new Caller(0, Set.of());
  }

  /** Follows a call to another method of the server. */
  interface Callees {
    Optional<String> effectOf(String owner, String method, String descriptor, Caller caller);
  }

  private final ClassFiles classes;
  private final String name;
  private final Caller caller;
  private final Callees callees;
  private final Set<String> made = new HashSet<>();

  /** The fields that were read since the last jump. */
  private final Set<String> read = new HashSet<>();

  /** The fields that were read before a jump, as a getter does that keeps a value. */
  private final Set<String> tested = new HashSet<>();

  /** Whether a collection was read from a field, and not only received from the caller. */
  private boolean hasOwnCollection;

  private boolean isConstant;
  private int line;
  private @Nullable String source;
  private @Nullable String effect;

  /**
   * For one body.
   *
   * @param name of the class that declares the method
   */
  BodyEffect(ClassFiles classes, String name, Caller caller, Callees callees) {
    super(Opcodes.ASM9);
    this.classes = classes;
    this.name = name;
    this.caller = caller;
    this.callees = callees;
  }

  /** The effect with its place; empty if the method only reads. */
  Optional<String> in(byte[] classFile, String method, String methodDescriptor) {
    var finder =
        new ClassVisitor(Opcodes.ASM9) {
          @Override
          public void visitSource(@Nullable String file, @Nullable String debug) {
            source = file;
          }

          @Override
          public @Nullable MethodVisitor visitMethod(
              int access,
              String each,
              String descriptor,
              @Nullable String signature,
              String @Nullable [] exceptions) {
            return each.equals(method) && descriptor.equals(methodDescriptor)
                ? BodyEffect.this
                : null;
          }
        };
    new ClassReader(classFile).accept(finder, ClassReader.SKIP_FRAMES);
    return Optional.ofNullable(effect);
  }

  private void note(String what) {
    if (effect == null) {
      effect = what + " (" + (source == null ? name : source) + ":" + line + ")";
    }
  }

  /** A builder, or an object that a caller has made to collect its result in. */
  private boolean isScratch(String owner) {
    var type = owner.replace('/', '.');
    return caller.depth() > 0
        && (type.substring(type.lastIndexOf('.') + 1).contains("Builder")
            || caller.made().stream().anyMatch(each -> classes.isA(each.replace('/', '.'), type)));
  }

  private boolean isCollection(String type) {
    var className = type.replace('/', '.');
    return JdkEffects.isCollection(type)
        || classes.isA(className, "java.util.Map")
        || classes.isA(className, "java.util.Collection");
  }

  private boolean mayFillNewCollection() {
    return made.stream().anyMatch(this::isCollection)
        || isScratch(name)
        || (!hasOwnCollection && caller.made().stream().anyMatch(this::isCollection));
  }

  @Override
  public void visitLineNumber(int line, Label start) {
    this.line = line;
  }

  @Override
  public void visitJumpInsn(int opcode, Label label) {
    tested.addAll(read);
    read.clear();
    isConstant = false;
  }

  @Override
  public void visitFieldInsn(int opcode, String owner, String field, String descriptor) {
    if (opcode == Opcodes.GETFIELD || opcode == Opcodes.GETSTATIC) {
      read.add(field);
      hasOwnCollection |= JdkEffects.isCollection(descriptor.substring(1));
    } else if (made.contains(owner) || (opcode == Opcodes.PUTFIELD && isScratch(owner))) {
      return; // A new object, which nobody else has.
    } else if (isConstant || read.contains(field) || !tested.contains(field)) {
      note("writes the field " + field);
    }
    isConstant = false;
  }

  @Override
  public void visitInsn(int opcode) {
    isConstant = opcode >= Opcodes.ICONST_M1 && opcode <= Opcodes.DCONST_1;
  }

  @Override
  public void visitIntInsn(int opcode, int operand) {
    isConstant = true;
  }

  @Override
  public void visitLdcInsn(Object value) {
    isConstant = true;
  }

  @Override
  public void visitVarInsn(int opcode, int variable) {
    isConstant = false;
  }

  @Override
  public void visitTypeInsn(int opcode, String type) {
    if (opcode == Opcodes.NEW) {
      made.add(type);
      if (JdkEffects.isOpenedByConstructor(type)) {
        note("opens a " + type.replace('/', '.'));
      }
    }
    isConstant = false;
  }

  @Override
  public void visitMethodInsn(
      int opcode, String owner, String called, String descriptor, boolean isInterface) {
    isConstant = false;
    var result = Type.getReturnType(descriptor).getInternalName();
    if (opcode == Opcodes.INVOKESTATIC && called.startsWith("new")) {
      made.add(result); // such as Lists.newArrayList()
    } else if (owner.equals("java/util/stream/Stream") && called.equals("collect")) {
      made.add("java/util/Collection");
    }
    if (!classes.isJdk(owner.replace('/', '.'))) {
      if (effect == null && !called.equals("<init>") && !called.endsWith(COMPUTED_ONCE)) {
        var all = new TreeSet<>(caller.made());
        all.addAll(made);
        effect =
            callees
                .effectOf(owner, called, descriptor, new Caller(caller.depth() + 1, all))
                .orElse(null);
      }
      return;
    }
    var changesCollection =
        JdkEffects.isCollection(owner) && opcode != Opcodes.INVOKESTATIC && !mayFillNewCollection();
    if ((changesCollection || JdkEffects.reachesOutside(owner))
        && JdkEffects.acts(called, descriptor)) {
      note("calls " + owner.substring(owner.lastIndexOf('/') + 1) + "." + called);
    }
  }
}
