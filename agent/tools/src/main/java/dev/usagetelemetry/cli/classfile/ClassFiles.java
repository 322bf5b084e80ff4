package dev.usagetelemetry.cli.classfile;

import dev.usagetelemetry.bytecode.ClassCode;
import dev.usagetelemetry.bytecode.MethodName;
import dev.usagetelemetry.bytecode.Placement;
import dev.usagetelemetry.bytecode.SourceMethods;
import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.profile.JdkReaders;
import dev.usagetelemetry.profile.NearestKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.Opcodes;
import org.jspecify.annotations.Nullable;

/**
 * Looks up the classes of one version of a server and of the JDK, with their supertypes and
 * subtypes.
 */
public final class ClassFiles {

  /** The first four bytes of every class file. */
  private static final int MAGIC = 0xCAFEBABE;

  /** The position of a class file's major version: JVMS 4.1. */
  private static final int VERSION_OFFSET = 6;

  private static final short NEWEST_KNOWN_VERSION = Opcodes.V27;

  private final ClassPath path;
  private final FileContents bytes;
  private final Map<String, Optional<ClassShape>> shapes = new HashMap<>();
  private final Map<String, Optional<ClassCode>> codes = new HashMap<>();
  private final Set<String> fieldNames = new HashSet<>();
  private final Set<String> methodNames = new HashSet<>();
  private final Map<String, List<String>> subtypes = new HashMap<>();
  private final Map<String, List<ClassShape>> above = new HashMap<>();

  /**
   * Caches the names of each class's supertypes, because expressions use the same few classes again
   * and again.
   */
  private final Map<String, Set<String>> namesAbove = new HashMap<>();

  private ClassFiles(ClassPath path) {
    this.path = path;
    this.bytes = path.classes();
  }

  public static ClassFiles in(List<Path> places) throws IOException {
    return new ClassFiles(new ClassPath(places));
  }

  public ClassPath path() {
    return path;
  }

  public boolean isEmpty() {
    return names().isEmpty();
  }

  /** Returns the names of the server's own classes, without the JDK's. */
  public Set<String> names() {
    return bytes.names();
  }

  /** Returns whether the server's jars or folders have this class. */
  public boolean has(String name) {
    return names().contains(name);
  }

  public boolean hasField(String name) {
    indexMembers();
    return fieldNames.contains(name);
  }

  public boolean hasMethod(String name) {
    indexMembers();
    return methodNames.contains(name);
  }

  /** Collects only the members' names, because the shapes of all classes would fill the heap. */
  private void indexMembers() {
    if (methodNames.isEmpty()) {
      for (var name : names()) {
        var shape = read(name, ClassShape::read).orElseThrow();
        fieldNames.addAll(shape.fields().keySet());
        shape.methods().forEach(method -> methodNames.add(method.name()));
      }
    }
  }

  /** Returns the bytes of one of the server's own classes. It is empty for a JDK class. */
  public Optional<byte[]> classFile(String name) {
    return bytes.get(name).map(ClassFiles::withKnownVersion);
  }

  /**
   * Returns the classes that one of the server's classes mentions in its code, its signatures or
   * its annotations. The set is empty for any other class.
   */
  public Set<String> mentionedBy(String name) {
    return has(name) ? read(name, ConstantPool::classesIn).orElseThrow() : Set.of();
  }

  /** Returns whether a class exists, and is neither abstract nor an interface. */
  public boolean isConcrete(String name) {
    return read(name, file -> (new ClassReader(file).getAccess() & Opcodes.ACC_ABSTRACT) == 0)
        .orElse(false);
  }

  public Optional<ClassShape> find(String name) {
    return shapes.computeIfAbsent(name, any -> read(name, ClassShape::read));
  }

  /** Returns the method bodies of a class of the server or of the JDK. */
  public Optional<ClassCode> code(String name) {
    return codes.computeIfAbsent(
        name, any -> read(name, classFile -> ClassCode.read(new ClassReader(classFile))));
  }

  /** Returns where the agent would place a counter of this method's calls, or why it refuses. */
  public Placement placementOfCounter(MethodName method, Hook.Point point) {
    return code(method.className())
        .map(code -> new SourceMethods(code).placementOf(counterAt(method, point)))
        .orElse(new Placement.At(List.of()));
  }

  private static Hook counterAt(MethodName method, Hook.Point point) {
    return new Hook(
        "",
        method.className(),
        method.isConstructor() ? Hook.Point.EXIT : point,
        method.name(),
        method.parameters(),
        new Hook.Taken(Hook.Taken.THIS),
        null,
        "",
        "",
        Hook.Effect.COUNT,
        Hook.Meaning.NOTHING,
        "",
        false,
        List.of());
  }

  private <T> Optional<T> read(String name, Function<byte[], T> reader) {
    var own = bytes.get(name).orElse(null);
    if (own != null) {
      try {
        return Optional.of(reader.apply(withKnownVersion(own)));
      } catch (RuntimeException unreadable) {
        var why = isNewer(own) ? " is too new for this release of the agent" : " is damaged";
        throw new UncheckedIOException(
            new IOException("the class file of " + name + why, unreadable));
      }
    }
    var file = name.replace('.', '/') + ".class";
    try (var in = ClassLoader.getSystemResourceAsStream(file)) {
      return in == null || !isOfTheJdk(name)
          ? Optional.empty()
          : Optional.of(reader.apply(withKnownVersion(in.readAllBytes())));
    } catch (IOException unreadable) {
      return Optional.empty();
    }
  }

  /**
   * Gives a class file of a future Java a version number that ASM accepts. Most releases of Java
   * change nothing else in the format.
   */
  private static byte[] withKnownVersion(byte[] classFile) {
    return isNewer(classFile)
        ? ByteBuffer.wrap(classFile.clone()).putShort(VERSION_OFFSET, NEWEST_KNOWN_VERSION).array()
        : classFile;
  }

  private static boolean isNewer(byte[] classFile) {
    var header = ByteBuffer.wrap(classFile);
    return classFile.length >= VERSION_OFFSET + Short.BYTES
        && header.getInt(0) == MAGIC
        && header.getShort(VERSION_OFFSET) > NEWEST_KNOWN_VERSION;
  }

  /** Returns a hint such as " (did you mean a.B?)" for a missing class, or an empty string. */
  public String suggestName(String missing) {
    var simple = missing.substring(missing.lastIndexOf('.') + 1);
    for (var name : names()) {
      if (name.endsWith("." + simple)) {
        return " (did you mean " + name + "?)";
      }
    }
    var near = NearestKey.find(missing, names());
    return near == null ? "" : " (did you mean " + near + "?)";
  }

  /**
   * Returns {@code a.Outer$Inner} for {@code a.Outer.Inner}, or null if the server has no such
   * nested class.
   */
  public @Nullable String nested(String missing) {
    for (var at = missing.lastIndexOf('.'); at > 0; at = missing.lastIndexOf('.', at - 1)) {
      var name = missing.substring(0, at) + "$" + missing.substring(at + 1).replace('.', '$');
      if (has(name)) {
        return name;
      }
    }
    return null;
  }

  /**
   * Returns whether a class belongs to the JDK. A class such as {@code javax.servlet.Filter} in the
   * server's own jars does not.
   */
  public boolean isJdk(String name) {
    return !has(name) && JdkReaders.isJdk(name);
  }

  private static boolean isOfTheJdk(String name) {
    return name.startsWith("java.") || name.startsWith("javax.") || name.startsWith("jdk.");
  }

  /**
   * Returns a class with all its superclasses and interfaces, the nearest first. Those that neither
   * the server nor the JDK has are left out.
   */
  public List<ClassShape> withSupers(String name) {
    return above.computeIfAbsent(name, this::lookUpwards);
  }

  public Stream<ClassShape.Method> methods(String name) {
    return withSupers(name).stream().flatMap(shape -> shape.methods().stream());
  }

  /** Returns the types of a class's own and inherited fields, and those of their elements. */
  public Stream<String> fieldTypes(String name) {
    return withSupers(name).stream()
        .flatMap(shape -> shape.fields().values().stream())
        .map(signature -> Signature.ofField(signature, Map.of()))
        .flatMap(type -> Stream.of(type.name(), type.lastArgument().name()));
  }

  private List<ClassShape> lookUpwards(String name) {
    var found = new ArrayList<>(find(name).stream().toList());
    var seen = new HashSet<>(Set.of(name));
    for (var i = 0; i < found.size(); i++) {
      found.get(i).supers().stream()
          .filter(seen::add)
          .forEach(it -> find(it).ifPresent(found::add));
    }
    return found;
  }

  /** Returns whether the class {@code name} is the class {@code wanted} or a subtype of it. */
  public boolean isA(String name, String wanted) {
    return name.equals(wanted)
        || namesAbove.computeIfAbsent(name, this::namesAbove).contains(wanted);
  }

  /**
   * Returns whether a declared type is {@code Future}, {@code CompletionStage}, or {@code
   * CompletableFuture} or a subclass of it.
   */
  public boolean mayBeCompletableFuture(String type) {
    return type.equals("java.util.concurrent.Future")
        || type.equals("java.util.concurrent.CompletionStage")
        || isA(type, "java.util.concurrent.CompletableFuture");
  }

  private Set<String> namesAbove(String name) {
    var names = new HashSet<String>();
    for (var shape : withSupers(name)) {
      names.add(shape.name());
      names.addAll(shape.supers());
    }
    return names;
  }

  /** Returns all direct and indirect subtypes of a class among the server's own classes. */
  public Set<String> subtypesOf(String name) {
    if (subtypes.isEmpty()) {
      for (var each : names()) {
        for (var supertype : read(each, ClassShape::supersIn).orElseThrow()) {
          subtypes.computeIfAbsent(supertype, any -> new ArrayList<>()).add(each);
        }
      }
    }
    var all = new HashSet<String>();
    var waiting = new ArrayList<>(subtypes.getOrDefault(name, List.of()));
    for (var i = 0; i < waiting.size(); i++) {
      if (all.add(waiting.get(i))) {
        waiting.addAll(subtypes.getOrDefault(waiting.get(i), List.of()));
      }
    }
    return all;
  }
}
