package dev.usagetelemetry.cli.resolve;

import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.cli.classfile.ClassShape;
import dev.usagetelemetry.cli.classfile.DeclaredMembers;
import dev.usagetelemetry.cli.classfile.JavaType;
import dev.usagetelemetry.cli.classfile.ListedValues;
import dev.usagetelemetry.cli.classfile.ValueTypes;
import dev.usagetelemetry.profile.JdkReaders;

/**
 * Tells which types have a meaningful text. The pseudonym key and the data directory need one, and
 * such a text must not become a number. An object without its own {@code toString} reads
 * differently after each start.
 */
public final class MeaningfulText {

  private final ClassFiles classes;
  private final DeclaredMembers members;

  MeaningfulText(ClassFiles classes, DeclaredMembers members) {
    this.classes = classes;
    this.members = members;
  }

  /** A random id: a 32-bit number or an enum constant can be guessed. */
  public boolean mayBeKey(JavaType type) {
    return type.equals(JavaType.NUMBER) || type.name().equals("java.lang.Long") || mayBeId(type);
  }

  /** One directory, or a container of directories. */
  public boolean mayBeDirectories(JavaType type) {
    return mayBeDirectory(type) || members.element(type).filter(this::mayBeDirectory).isPresent();
  }

  /** A text, a path, a file, or a class of the server's that reads as one. */
  private boolean mayBeDirectory(JavaType type) {
    return classes.isA(type.name(), "java.nio.file.Path") || mayBeId(type);
  }

  /**
   * Whether an argument of this type may hold a text, by the rule of {@code capture.TextValue},
   * which looks at the argument itself.
   */
  boolean mayHoldText(JavaType type, boolean toUtility) {
    return !type.isUnknown()
        && !ValueTypes.isNumber(type)
        && !ValueTypes.isFlag(type)
        && !classes.isA(type.name(), "java.lang.Enum")
        && !type.name().equals("java.lang.Class")
        && (toUtility
            || ValueTypes.isText(type)
            || type.isMany()
            || type.isArray()
            || JdkReaders.isJdk(type.name()));
  }

  private boolean mayBeId(JavaType type) {
    return type.isUnknown()
        || (!ValueTypes.isNumber(type)
            && new ListedValues(classes).of(type).isEmpty()
            && members.element(type).isEmpty()
            && !type.isPrimitive()
            && hasMeaningfulToString(type));
  }

  /** A class that implements an interface may declare {@code toString}. */
  private boolean hasMeaningfulToString(JavaType type) {
    return classes.find(type.name()).map(ClassShape::isInterface).orElse(true)
        || classes.withSupers(type.name()).stream().anyMatch(MeaningfulText::declaresIt)
        || classes.subtypesOf(type.name()).stream()
            .flatMap(below -> classes.find(below).stream())
            .anyMatch(MeaningfulText::declaresIt);
  }

  private static boolean declaresIt(ClassShape shape) {
    return !shape.name().equals("java.lang.Object")
        && shape.methods().stream()
            .anyMatch(method -> method.name().equals("toString") && method.parameterCount() == 0);
  }
}
