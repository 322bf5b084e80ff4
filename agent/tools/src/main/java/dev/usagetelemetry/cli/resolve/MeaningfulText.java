package dev.usagetelemetry.cli.resolve;

import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.cli.classfile.DeclaredMembers;
import dev.usagetelemetry.cli.classfile.JavaType;
import dev.usagetelemetry.cli.classfile.ListedValues;
import dev.usagetelemetry.cli.classfile.ValueTypes;
import dev.usagetelemetry.profile.JdkReaders;

/**
 * Decides which types can serve as a profile's {@code pseudonymKey} or {@code dataDirectory}, and
 * which may hold text. The agent reads such values with {@code toString}, whose default result is
 * useless because it changes at each start.
 */
public final class MeaningfulText {

  private final ClassFiles classes;
  private final DeclaredMembers members;

  MeaningfulText(ClassFiles classes, DeclaredMembers members) {
    this.classes = classes;
    this.members = members;
  }

  /**
   * Returns whether a value of this type can be a secret random id, as a string, a {@code long} or
   * a {@code UUID} can. An {@code int}, a boolean and an enum are too easy to guess.
   */
  public boolean mayBeKey(JavaType type) {
    return type.equals(JavaType.NUMBER) || type.name().equals("java.lang.Long") || mayBeId(type);
  }

  public boolean mayBeDirectories(JavaType type) {
    return mayBeDirectory(type) || members.element(type).filter(this::mayBeDirectory).isPresent();
  }

  /**
   * Returns whether a value of this type may name one directory, as a path, a string or another
   * object with its own {@code toString} may.
   */
  private boolean mayBeDirectory(JavaType type) {
    return classes.isA(type.name(), "java.nio.file.Path") || mayBeId(type);
  }

  /**
   * Returns whether an argument of this type may pass the server's text into a call, whose result
   * could reveal it. It mirrors the run-time check in {@code expression.TextValue}.
   *
   * @param toUtility whether the call is static, in which case the server's own objects count too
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
            && new ValueTypes(classes, members).hasOwnToString(type));
  }
}
