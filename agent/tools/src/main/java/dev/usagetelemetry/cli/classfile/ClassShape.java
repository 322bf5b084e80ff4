package dev.usagetelemetry.cli.classfile;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.bytebuddy.jar.asm.AnnotationVisitor;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.FieldVisitor;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;
import org.jspecify.annotations.Nullable;

/**
 * The supertypes and all members of a class, as read from its class file. Class names have dots.
 *
 * @param formals the names of its type parameters
 * @param supers its superclass and direct interfaces
 * @param fields the generic signature or else the descriptor of each field, by name
 * @param constants an enum's constants in their order
 */
public record ClassShape(
    String name,
    boolean isInterface,
    List<String> annotations,
    List<String> formals,
    List<String> supers,
    Map<String, String> fields,
    Set<String> staticFields,
    List<String> constants,
    List<Method> methods) {

  /**
   * A method as its class file declares it.
   *
   * @param signature the generic signature, or else the descriptor
   * @param hasBody false for abstract and native methods, which cannot be hooked
   */
  public record Method(
      String name,
      String descriptor,
      String signature,
      boolean hasBody,
      boolean isStatic,
      boolean isPublic) {
    public int parameterCount() {
      return Type.getArgumentTypes(descriptor).length;
    }

    public String result() {
      return Type.getReturnType(descriptor).getClassName();
    }

    /**
     * Returns the method as a profile writes it in a hook, such as {@code startup(java.util.Map)}.
     */
    public String written() {
      return Stream.of(Type.getArgumentTypes(descriptor))
          .map(Type::getClassName)
          .collect(Collectors.joining(", ", name + "(", ")"));
    }
  }

  /** Returns whether the full name of one of the class's annotations matches this pattern. */
  public boolean isAnnotated(String pattern) {
    return annotations.stream().anyMatch(annotation -> annotation.matches(pattern));
  }

  /** Returns the methods with this name and number of parameters that the class declares. */
  public Stream<Method> overloads(String methodName, int parameterCount) {
    return methods.stream()
        .filter(each -> each.name().equals(methodName) && each.parameterCount() == parameterCount);
  }

  boolean declares(String methodName, int parameterCount) {
    return overloads(methodName, parameterCount).findAny().isPresent();
  }

  /** Reads only the superclass and the direct interfaces, which is much faster than all members. */
  static List<String> supersIn(byte[] classFile) {
    var header = new ClassReader(classFile);
    return Stream.concat(
            Stream.ofNullable(header.getSuperName()), Stream.of(header.getInterfaces()))
        .map(name -> name.replace('/', '.'))
        .toList();
  }

  static ClassShape read(byte[] classFile) {
    var reader = new Reader();
    var header = new ClassReader(classFile);
    header.accept(reader, ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
    return new ClassShape(
        header.getClassName().replace('/', '.'),
        (header.getAccess() & Opcodes.ACC_INTERFACE) != 0,
        reader.annotations,
        reader.formals,
        supersIn(classFile),
        reader.fields,
        reader.staticFields,
        reader.constants,
        reader.methods);
  }

  private static final class Reader extends ClassVisitor {
    private final List<String> annotations = new ArrayList<>();
    private final List<String> formals = new ArrayList<>();
    private final Map<String, String> fields = new LinkedHashMap<>();
    private final Set<String> staticFields = new HashSet<>();
    private final List<String> constants = new ArrayList<>();
    private final List<Method> methods = new ArrayList<>();
    private final KotlinDurations kotlin = new KotlinDurations();

    Reader() {
      super(Opcodes.ASM9);
    }

    @Override
    public void visit(
        int version,
        int access,
        String name,
        @Nullable String signature,
        @Nullable String superName,
        String @Nullable [] interfaces) {
      if (signature != null) {
        formals.addAll(Signature.parameters(signature));
      }
    }

    @Override
    public @Nullable AnnotationVisitor visitAnnotation(String descriptor, boolean visible) {
      annotations.add(Type.getType(descriptor).getClassName());
      return descriptor.equals(KotlinDurations.ANNOTATION) ? kotlin : null;
    }

    /** Gives each field that holds a Kotlin duration that type, so that it passes for no number. */
    @Override
    public void visitEnd() {
      var durations = kotlin.properties();
      fields.replaceAll((name, type) ->
          type.equals("J") && (durations.contains(name) || hasGetterOfDuration(name))
              ? KotlinDurations.DESCRIPTOR
              : type);
    }

    private boolean hasGetterOfDuration(String field) {
      var getter = "get" + field + KotlinDurations.GETTER_SUFFIX;
      return methods.stream().anyMatch(method -> method.name().equalsIgnoreCase(getter));
    }

    @Override
    public @Nullable FieldVisitor visitField(
        int access,
        String name,
        String descriptor,
        @Nullable String signature,
        @Nullable Object value) {
      fields.put(name, signature == null ? descriptor : signature);
      if ((access & Opcodes.ACC_STATIC) != 0) {
        staticFields.add(name);
      }
      if ((access & Opcodes.ACC_ENUM) != 0) {
        constants.add(name);
      }
      return null;
    }

    @Override
    public @Nullable MethodVisitor visitMethod(
        int access,
        String name,
        String descriptor,
        @Nullable String signature,
        String @Nullable [] exceptions) {
      methods.add(
          new Method(
              name,
              descriptor,
              signature == null ? descriptor : signature,
              (access & (Opcodes.ACC_ABSTRACT | Opcodes.ACC_NATIVE)) == 0,
              (access & Opcodes.ACC_STATIC) != 0,
              (access & Opcodes.ACC_PUBLIC) != 0));
      return null;
    }
  }
}
