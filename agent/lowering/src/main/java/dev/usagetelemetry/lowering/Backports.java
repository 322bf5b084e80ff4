package dev.usagetelemetry.lowering;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.SimpleRemapper;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Redirects calls of JDK methods that Java 8 lacks to the static replacements in the classes marked
 * {@code @Backport}.
 */
final class Backports {

  private static final String BACKPORT = "Ldev/usagetelemetry/java8/Backport;";
  private static final String AS_WRITTEN = "Ldev/usagetelemetry/java8/AsWritten;";
  private static final String VAR_HANDLE = "java/lang/invoke/VarHandle";
  private static final Type OBJECT = Type.getType(Object.class);

  private final Map<String, ClassNode> byJdkType = new TreeMap<>();
  private final Map<String, String> types = new TreeMap<>();
  private final Java8Api java8;

  Backports(Map<String, ClassNode> classes, Java8Api java8) {
    this.java8 = java8;
    for (var type : classes.values()) {
      find(type.invisibleAnnotations, BACKPORT).ifPresent(annotation -> add(type, annotation));
    }
  }

  private void add(ClassNode backport, AnnotationNode annotation) {
    var of = Objects.requireNonNull(value(annotation, "of"));
    if (byJdkType.put(of, backport) != null) {
      throw new IllegalArgumentException("There are two backports of " + of);
    }
    var as = value(annotation, "as");
    if (as != null) {
      types.put(of, as);
    }
  }

  private static @Nullable String value(AnnotationNode annotation, String name) {
    var at = annotation.values.indexOf(name);
    return at < 0 ? null : ((Type) annotation.values.get(at + 1)).getInternalName();
  }

  private static Optional<AnnotationNode> find(
      @Nullable List<AnnotationNode> among, String descriptor) {
    return among == null
        ? Optional.empty()
        : among.stream().filter(each -> each.desc.equals(descriptor)).findFirst();
  }

  static boolean isAsWritten(ClassNode type) {
    return find(type.invisibleAnnotations, AS_WRITTEN).isPresent();
  }

  static boolean isAsWritten(ClassNode type, MethodNode method) {
    return isAsWritten(type) || find(method.invisibleAnnotations, AS_WRITTEN).isPresent();
  }

  /**
   * Maps the internal name of each JDK type that is replaced for Java 8 to that of its replacement.
   */
  Map<String, String> types() {
    return types;
  }

  Handle redirect(Handle call) {
    var isStatic = call.getTag() == Opcodes.H_INVOKESTATIC;
    if (!isStatic && !Calls.isVirtual(call)) {
      return call;
    }
    var remapper = new SimpleRemapper(Opcodes.ASM9, types);
    for (var owner : java8.withSupertypes(call.getOwner())) {
      if (java8.isOverriddenIn(owner, call)) {
        return call;
      }
      var backport = byJdkType.get(owner);
      if (backport != null) {
        var descriptor =
            remapper.mapMethodDesc(
                isStatic ? call.getDesc() : Calls.withReceiver(owner, call.getDesc()));
        if (Calls.declared(backport, call.getName(), descriptor).isPresent()
            || (isStatic && addFixedArity(backport, call.getName(), descriptor))
            || (owner.equals(VAR_HANDLE) && addWithCast(backport, call.getName(), descriptor))) {
          return Calls.toStatic(backport, call.getName(), descriptor);
        }
      }
    }
    return call;
  }

  /**
   * Adds an overload with this descriptor's {@code Object} parameters that calls the backport's
   * varargs method, and returns whether that was possible. {@code List.of}, for example, has a
   * dozen overloads, and its backport has only one.
   */
  private static boolean addFixedArity(ClassNode backport, String name, String descriptor) {
    var withArray = "([Ljava/lang/Object;)" + Type.getReturnType(descriptor).getDescriptor();
    if (Calls.declared(backport, name, withArray).isEmpty()
        || !Arrays.stream(Type.getArgumentTypes(descriptor)).allMatch(OBJECT::equals)) {
      return false;
    }
    var code = Calls.addStatic(backport, Opcodes.ACC_PUBLIC, name, descriptor);
    code.loadArgArray();
    code.visitMethodInsn(Opcodes.INVOKESTATIC, backport.name, name, withArray, false);
    code.returnValue();
    return true;
  }

  /**
   * Adds an overload of a {@code VarHandle} backport that casts the result from {@code Object} to
   * the reference type that the caller expects, and returns whether that was possible.
   */
  private static boolean addWithCast(ClassNode backport, String name, String descriptor) {
    var result = Type.getReturnType(descriptor);
    var general = Type.getMethodDescriptor(OBJECT, Type.getArgumentTypes(descriptor));
    if (result.getSort() < Type.ARRAY || Calls.declared(backport, name, general).isEmpty()) {
      return false;
    }
    var code = Calls.addStatic(backport, Opcodes.ACC_PUBLIC, name, descriptor);
    code.loadArgs();
    code.visitMethodInsn(Opcodes.INVOKESTATIC, backport.name, name, general, false);
    code.checkCast(result);
    code.returnValue();
    return true;
  }
}
