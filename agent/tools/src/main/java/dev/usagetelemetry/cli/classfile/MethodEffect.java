package dev.usagetelemetry.cli.classfile;

import dev.usagetelemetry.cli.OwnJar;
import dev.usagetelemetry.profile.MethodNames;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
 * that computes a value once and keeps it only reads, and so do those in {@code getters.txt}.
 */
public final class MethodEffect {

  /** Calls within calls; a getter that goes deeper is followed only to here. */
  private static final int DEEPEST = 3;

  /** JDK classes whose methods can act on more than the values that a method has made itself. */
  private static final Pattern OUTSIDE =
      Pattern.compile(
          "java/(?:lang/(?:Object|Thread|Runtime|Process(?:Builder)?|System)"
              + "|io/(?!ByteArray|String)(?:File|RandomAccess|.*(?:Stream|Writer)$).*"
              + "|net/(?!URI$).*|nio/(?:channels|file)/.*"
              + "|util/concurrent/(?!TimeUnit|Concurrent.*Map).*)");

  private static final Pattern OPENED_BY_CONSTRUCTOR =
      Pattern.compile("java/(?:io/(?:File(?:In|Out|Re|Wr).*|RandomAccessFile)|net/.*Socket)");

  /** What holds a server's state in {@code java.util}: not its values, views and functions. */
  private static final Pattern COLLECTION =
      Pattern.compile(
          "java/util/(?!(?:List)?Iterator|Enumeration|Optional|Comparator|UUID|regex/|stream/|function/).*");

  /** Calls that getters make to compute a value once, or to read it at one moment. */
  private static final Set<String> ALLOWED =
      Set.of("<init>", "computeIfAbsent", "lock", "tryLock", "unlock");

  /** Scala's {@code lazy val}. */
  private static final String COMPUTED_ONCE = "$lzycompute";

  /** As {@code CLASS#METHOD}; the file says why each is harmless. */
  private static final Set<String> HOUSEKEEPING =
      Objects.requireNonNull(OwnJar.text("/documents/getters.txt"))
          .lines()
          .filter(line -> !line.startsWith("#"))
          .collect(Collectors.toUnmodifiableSet());

  private final ClassFiles classes;

  /** By class, name and descriptor: getters call each other, and expressions repeat each other. */
  private final Map<String, Optional<String>> known = new HashMap<>();

  /**
   * What a method inherits from those that have led to it.
   *
   * @param depth how many they are
   * @param made the classes of which they have made objects, which nobody else has
   */
  private record Caller(int depth, Set<String> made) {
    static final Caller NONE = new Caller(0, Set.of());
  }

  public MethodEffect(ClassFiles classes) {
    this.classes = classes;
  }

  /**
   * What a method does besides reading, with its place; empty if it only reads, as far as class
   * files tell.
   */
  public Optional<String> of(JavaType type, String method, int arguments) {
    var name = type.each().name();
    var declared = descriptors(name, method, arguments).toList();
    if (!declared.isEmpty()) {
      return ofAll(declared.stream().map(descriptor -> of(name, method, descriptor)));
    }
    // A profile may call what only a subclass has.
    return ofAll(
        classes.subtypesOf(name).stream()
            .sorted()
            .flatMap(
                below ->
                    descriptors(below, method, arguments)
                        .map(descriptor -> of(below, method, descriptor))));
  }

  /** The same for one method of a class. */
  public Optional<String> of(String className, String method, String descriptor) {
    return find(className.replace('.', '/'), method, descriptor, Caller.NONE);
  }

  private Stream<String> descriptors(String className, String method, int arguments) {
    return classes
        .methods(className)
        .filter(each -> each.name().equals(method) && each.parameterCount() == arguments)
        .map(ClassShape.Method::descriptor)
        .distinct();
  }

  /** Class files do not tell which of several methods runs, so a call acts if all of them do. */
  private static Optional<String> ofAll(Stream<Optional<String>> effects) {
    Optional<String> first = Optional.empty();
    for (var each = effects.iterator(); each.hasNext(); ) {
      var effect = each.next();
      if (effect.isEmpty()) {
        return effect;
      }
      first = first.or(() -> effect);
    }
    return first;
  }

  private Optional<String> find(String owner, String method, String descriptor, Caller caller) {
    // With the caller: a search that began deeper has ended earlier.
    var key = owner + "." + method + descriptor + caller;
    var before = known.get(key);
    if (before != null || caller.depth() > DEEPEST) {
      return before == null ? Optional.empty() : before;
    }
    var found = inBody(owner, method, descriptor, caller);
    known.put(key, found);
    return found;
  }

  private Optional<String> inBody(String owner, String method, String descriptor, Caller caller) {
    var name = owner.replace('/', '.');
    for (var shape : classes.withSupers(name)) {
      if (hasBody(shape, method, descriptor)) {
        return read(shape, method, descriptor, caller);
      }
    }
    return ofAll(
        classes.subtypesOf(name).stream()
            .sorted()
            .flatMap(below -> classes.find(below).stream())
            .filter(below -> hasBody(below, method, descriptor))
            .map(below -> read(below, method, descriptor, caller)));
  }

  private static boolean hasBody(ClassShape shape, String method, String descriptor) {
    return shape.methods().stream()
        .anyMatch(
            each ->
                each.hasBody()
                    && each.name().equals(method)
                    && each.descriptor().equals(descriptor));
  }

  private Optional<String> read(ClassShape shape, String method, String descriptor, Caller caller) {
    if (HOUSEKEEPING.contains(shape.name() + "#" + method)) {
      return Optional.empty();
    }
    var body = new Body(shape.name(), method, descriptor, caller);
    classes
        .classFile(shape.name())
        .ifPresent(file -> new ClassReader(file).accept(body, ClassReader.SKIP_FRAMES));
    return Optional.ofNullable(body.effect);
  }

  private final class Body extends ClassVisitor {
    private final String name;
    private final String method;
    private final String descriptor;
    private final Caller caller;
    private @Nullable String source;
    private @Nullable String effect;

    Body(String name, String method, String descriptor, Caller caller) {
      super(Opcodes.ASM9);
      this.name = name;
      this.method = method;
      this.descriptor = descriptor;
      this.caller = caller;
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

      /** Whether a collection was read from a field, and not only received from the caller. */
      private boolean hasOwnCollection;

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

      /** A builder, or an object that a caller has made to collect its result in. */
      private boolean isScratch(String owner) {
        var type = owner.replace('/', '.');
        return caller.depth() > 0
            && (type.substring(type.lastIndexOf('.') + 1).contains("Builder")
                || caller.made().stream()
                    .anyMatch(each -> classes.isA(each.replace('/', '.'), type)));
      }

      private boolean isCollection(String type) {
        var className = type.replace('/', '.');
        return COLLECTION.matcher(type).matches()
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
          hasOwnCollection |= COLLECTION.matcher(descriptor.substring(1)).matches();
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
                find(owner, called, descriptor, new Caller(caller.depth() + 1, all)).orElse(null);
          }
          return;
        }
        var changesCollection =
            COLLECTION.matcher(owner).matches()
                && opcode != Opcodes.INVOKESTATIC
                && !mayFillNewCollection();
        if ((changesCollection || OUTSIDE.matcher(owner).matches())
            && !ALLOWED.contains(called)
            && MethodNames.acts(called, Type.getArgumentTypes(descriptor).length)) {
          note("calls " + owner.substring(owner.lastIndexOf('/') + 1) + "." + called);
        }
      }
    }
  }
}
