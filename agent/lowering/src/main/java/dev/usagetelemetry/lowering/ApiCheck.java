package dev.usagetelemetry.lowering;

import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MultiANewArrayInsnNode;
import org.objectweb.asm.tree.TypeInsnNode;

/**
 * Fails the build if the classes that were rewritten for Java 8 still use a JDK class or member
 * that Java 8 lacks, which javac misses since it compiles them for Java 17.
 */
final class ApiCheck {

  private static final Pattern TYPE = Pattern.compile("L([^;]+);");

  private final Java8Api java8;
  private final Map<String, String> replacedTypes;
  private final Set<String> problems = new TreeSet<>();
  private String user = "";
  private String place = "";

  ApiCheck(Java8Api java8, Map<String, String> replacedTypes) {
    this.java8 = java8;
    this.replacedTypes = replacedTypes;
  }

  /**
   * Checks that the classes use only the API of Java 8, except where they are marked
   * {@code @AsWritten}.
   *
   * @throws IllegalArgumentException with one line for each use of a newer API
   */
  void require(Collection<ClassNode> classes) {
    classes.stream().filter(type -> !Backports.isAsWritten(type)).forEach(this::check);
    if (!problems.isEmpty()) {
      throw new IllegalArgumentException(
          "The runtime uses what Java 8 lacks. Write it another way, or add a backport to"
              + " dev.usagetelemetry.java8:\n  "
              + String.join("\n  ", problems));
    }
  }

  private void check(ClassNode type) {
    user = type.name;
    var file = type.name.replaceFirst("[^/]*$", "") + type.sourceFile;
    place = file;
    checkType(type.superName);
    type.interfaces.forEach(this::checkType);
    type.fields.forEach(field -> checkTypes(field.desc));
    for (var method : type.methods) {
      if (!Backports.isAsWritten(type, method)) {
        place = file + ", " + method.name;
        checkTypes(method.desc);
        method.tryCatchBlocks.stream()
            .map(block -> block.type)
            .filter(Objects::nonNull)
            .forEach(this::checkType);
        for (var instruction : method.instructions) {
          if (instruction instanceof LineNumberNode line) {
            place = file + ":" + line.line;
          }
          check(instruction);
        }
      }
    }
  }

  private void check(AbstractInsnNode instruction) {
    if (instruction instanceof MethodInsnNode call) {
      checkMember(call.owner, call.name, call.desc);
    } else if (instruction instanceof FieldInsnNode field) {
      checkMember(field.owner, field.name, field.desc);
    } else if (instruction instanceof TypeInsnNode use) {
      checkConstant(Type.getObjectType(use.desc));
    } else if (instruction instanceof MultiANewArrayInsnNode array) {
      checkTypes(array.desc);
    } else if (instruction instanceof LdcInsnNode constant) {
      checkConstant(constant.cst);
    } else if (instruction instanceof InvokeDynamicInsnNode dynamic) {
      checkTypes(dynamic.desc);
      checkConstant(dynamic.bsm);
      Arrays.stream(dynamic.bsmArgs).forEach(this::checkConstant);
    }
  }

  private void checkConstant(Object constant) {
    if (constant instanceof Handle handle) {
      checkMember(handle.getOwner(), handle.getName(), handle.getDesc());
    } else if (constant instanceof Type type) {
      checkTypes(type.getDescriptor());
    }
  }

  private void checkMember(String owner, String name, String descriptor) {
    if (user.startsWith("java/") && !owner.startsWith("java/") && !owner.startsWith("[")) {
      problems.add(place + ": " + name + ", and a class in java.lang cannot see its backport");
    } else if (java8.lacks(replacedTypes.getOrDefault(owner, owner), name, descriptor)) {
      problems.add(place + ": " + owner.replace('/', '.') + "." + name + parameters(descriptor));
    } else {
      checkTypes(descriptor);
    }
  }

  private static String parameters(String descriptor) {
    return descriptor.startsWith("(")
        ? Arrays.stream(Type.getArgumentTypes(descriptor))
            .map(type -> type.getClassName().replaceFirst(".*\\.", ""))
            .collect(Collectors.joining(", ", "(", ")"))
        : "";
  }

  private void checkTypes(String descriptor) {
    TYPE.matcher(descriptor).results().forEach(type -> checkType(type.group(1)));
  }

  private void checkType(String type) {
    var replacement = replacedTypes.getOrDefault(type, type);
    if (java8.lacks(replacement) || (user.startsWith("java/") && !replacement.equals(type))) {
      problems.add(place + ": " + type.replace('/', '.'));
    }
  }
}
