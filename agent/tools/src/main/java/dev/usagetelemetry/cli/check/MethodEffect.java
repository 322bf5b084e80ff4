package dev.usagetelemetry.cli.check;

import dev.usagetelemetry.profile.MethodNames;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.Label;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;
import org.jspecify.annotations.Nullable;

/**
 * Finds out from its body whether a method of the server does more than read: whether it, or a
 * method that it calls, writes a field, or starts, opens, changes or waits for something. A getter
 * that computes a value once and keeps it only reads.
 */
final class MethodEffect {

  /** Calls within calls; a getter that goes deeper is followed only to here. */
  private static final int DEEPEST = 3;

  /** JDK classes whose methods can act on more than the values that a method has made itself. */
  private static final Pattern OUTSIDE =
      Pattern.compile(
          "java/(?:lang/(?:Object|Thread|Runtime|Process(?:Builder)?|System)"
              + "|io/(?:File|RandomAccess|.*(?:Stream|Writer)$).*|net/.*|nio/(?:channels|file)/.*"
              + "|util/concurrent/(?!TimeUnit|Concurrent.*Map).*)");

  private static final Pattern OPENED_BY_CONSTRUCTOR =
      Pattern.compile("java/(?:io/(?:File(?:In|Out|Re|Wr).*|RandomAccessFile)|net/.*Socket)");

  private static final Pattern COLLECTION = Pattern.compile("java/util/(?!Iterator|Enumeration).*");

  /** Calls that getters make to compute a value once, or to read it at one moment. */
  private static final Set<String> ALLOWED = Set.of("<init>", "computeIfAbsent", "lock", "unlock");

  /** Scala's {@code lazy val}. */
  private static final String COMPUTED_ONCE = "$lzycompute";

  private final ClassFiles classes;

  /** By class, name and descriptor: getters call each other, and expressions repeat each other. */
  private final Map<String, Optional<String>> known = new HashMap<>();

  MethodEffect(ClassFiles classes) {
    this.classes = classes;
  }

  /**
   * What a method does besides reading, with its place; empty if it only reads, as far as class
   * files tell.
   */
  Optional<String> of(JavaType type, String method, int arguments) {
    for (var shape : classes.withSupers(type.name())) {
      for (var each : shape.methods()) {
        if (each.name().equals(method) && each.parameterCount() == arguments) {
          var owner = shape.name().replace('.', '/');
          return find(owner, method, each.descriptor(), 0);
        }
      }
    }
    return Optional.empty();
  }

  private Optional<String> find(String owner, String method, String descriptor, int depth) {
    var key = owner + "." + method + descriptor;
    var before = known.get(key);
    if (before != null || depth > DEEPEST) {
      return before == null ? Optional.empty() : before;
    }
    known.put(key, Optional.empty()); // for a method that calls itself
    var found = inBody(owner, method, descriptor, depth);
    known.put(key, found);
    return found;
  }

  private Optional<String> inBody(String owner, String method, String descriptor, int depth) {
    for (var shape : classes.withSupers(owner.replace('/', '.'))) {
      var file = classes.classFile(shape.name());
      if (file.isPresent()
          && shape.methods().stream()
              .anyMatch(
                  each -> each.name().equals(method) && each.descriptor().equals(descriptor))) {
        var found = new Body(shape.name(), method, descriptor, depth);
        new ClassReader(file.get()).accept(found, ClassReader.SKIP_FRAMES);
        return Optional.ofNullable(found.effect);
      }
    }
    return Optional.empty();
  }

  private final class Body extends ClassVisitor {
    private final String name;
    private final String method;
    private final String descriptor;
    private final int depth;
    private @Nullable String source;
    private @Nullable String effect;

    Body(String name, String method, String descriptor, int depth) {
      super(Opcodes.ASM9);
      this.name = name;
      this.method = method;
      this.descriptor = descriptor;
      this.depth = depth;
    }

    @Override
    public void visitSource(@Nullable String source, @Nullable String debug) {
      this.source = source;
    }

    @Override
    public @Nullable MethodVisitor visitMethod(
        int access,
        String name,
        String descriptor,
        @Nullable String signature,
        String @Nullable [] exceptions) {
      return name.equals(method) && descriptor.equals(this.descriptor) ? new Steps() : null;
    }

    private final class Steps extends MethodVisitor {
      private int line;
      private final Set<String> made = new HashSet<>();
      private boolean isConstant;

      /** The fields that were read since the last jump. */
      private final Set<String> read = new HashSet<>();

      /** The fields that were read before a jump, as a getter does that keeps a value. */
      private final Set<String> tested = new HashSet<>();

      Steps() {
        super(Opcodes.ASM9);
      }

      private void note(String what) {
        if (effect == null) {
          effect = what + " (" + (source == null ? name : source) + ":" + line + ")";
        }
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
        } else if (made.contains(owner)) {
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
          if (OPENED_BY_CONSTRUCTOR.matcher(type).matches()) {
            note("opens a " + type.replace('/', '.'));
          }
        }
        isConstant = false;
      }

      @Override
      public void visitMethodInsn(
          int opcode, String owner, String called, String descriptor, boolean isInterface) {
        isConstant = false;
        if (!classes.isJdk(owner.replace('/', '.'))) {
          if (effect == null && !called.equals("<init>") && !called.endsWith(COMPUTED_ONCE)) {
            effect = find(owner, called, descriptor, depth + 1).orElse(null);
          }
          return;
        }
        var changesCollection =
            COLLECTION.matcher(owner).matches()
                && opcode != Opcodes.INVOKESTATIC
                && made.stream().noneMatch(type -> COLLECTION.matcher(type).matches());
        if ((changesCollection || OUTSIDE.matcher(owner).matches())
            && !ALLOWED.contains(called)
            && MethodNames.acts(called, Type.getArgumentTypes(descriptor).length)) {
          note("calls " + owner.substring(owner.lastIndexOf('/') + 1) + "." + called);
        }
      }
    }
  }
}
