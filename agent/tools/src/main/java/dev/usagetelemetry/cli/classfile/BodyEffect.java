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

/**
 * Scans the bytecode of one method for the first instruction that has a side effect, such as
 * writing a field or opening a file.
 */
final class BodyEffect extends MethodVisitor {

  /**
   * The suffix of the method that initializes a Scala {@code lazy val}, which is a harmless cache.
   */
  private static final String SCALA_LAZY_SUFFIX = "$lzycompute";

  /**
   * The chain of calls that has led to the scanned method.
   *
   * @param depth the number of calls
   * @param made the classes that the callers have instantiated, since changing a new object is no
   *     side effect
   */
  record Caller(int depth, Set<String> made) {
    static final Caller NONE = new Caller(0, Set.of());
  }

  /**
   * Finds a side effect in a server method that the scanned method calls; the result is empty if
   * none is found.
   */
  interface Callees {
    Optional<String> effectOf(String owner, String method, String descriptor, Caller caller);
  }

  private final ClassFiles classes;
  private final String name;
  private final Caller caller;
  private final Callees callees;
  private final Set<String> made = new HashSet<>();

  private final Set<String> read = new HashSet<>();

  /**
   * The names of the fields that were read before a branch. A later write to one may be harmless
   * lazy initialization, as in {@code if (cache == null) cache = compute()}.
   */
  private final Set<String> tested = new HashSet<>();

  /**
   * Whether the scanned method has read a field of a collection type from {@code java.util}. If
   * not, a collection that it changes is assumed to come from its caller.
   */
  private boolean hasOwnCollection;

  private boolean isConstant;
  private int line;
  private @Nullable String source;
  private @Nullable String effect;

  BodyEffect(ClassFiles classes, String name, Caller caller, Callees callees) {
    super(Opcodes.ASM9);
    this.classes = classes;
    this.name = name;
    this.caller = caller;
    this.callees = callees;
  }

  /**
   * Returns the method's first side effect with its source file and line; empty if none is found.
   */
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

  /**
   * Returns whether changes to objects of this class count as harmless, because it is named like a
   * builder or a calling method has instantiated it. Always false in the method where the scan
   * began.
   */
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
      return; // Writing to a new object or a builder is no side effect.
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
      made.add(result); // Treat a factory such as Lists.newArrayList() like "new".
    } else if (owner.equals("java/util/stream/Stream") && called.equals("collect")) {
      made.add("java/util/Collection");
    }
    if (!classes.isJdk(owner.replace('/', '.'))) {
      if (effect == null && !called.equals("<init>") && !called.endsWith(SCALA_LAZY_SUFFIX)) {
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
        && JdkEffects.hasSideEffect(called, descriptor)) {
      note("calls " + owner.substring(owner.lastIndexOf('/') + 1) + "." + called);
    }
  }
}
