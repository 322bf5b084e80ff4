package dev.usagetelemetry.cli.resolve;

import dev.usagetelemetry.cli.classfile.Argument;
import dev.usagetelemetry.cli.classfile.DeclaredMembers;
import dev.usagetelemetry.cli.classfile.JavaType;
import dev.usagetelemetry.model.Expr;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/** Suggests a similar member if a class lacks the field or method that a profile names. */
final class MemberSuggestion {

  private static final Argument ANY = new Argument(JavaType.UNKNOWN, null);

  private final DeclaredMembers members;

  MemberSuggestion(DeclaredMembers members) {
    this.members = members;
  }

  /**
   * Returns the type's name and any hint at a member like the missing one, as in {@code
   * com.example.Server; use the method secure()}.
   */
  String in(JavaType type, Expr step) {
    if (step instanceof Expr.Field field) {
      return type + besideField(type, field);
    }
    return step instanceof Expr.Call call ? type + besideMethod(type, call) : type.toString();
  }

  private String besideField(JavaType type, Expr.Field field) {
    var name = field.name();
    if (!members.field(type, name, true).isEmpty()) {
      return ofTheClass(type, name);
    }
    return isThere(members.call(type, name, List.of(), false))
        ? "; use the method " + name + "()"
        : "";
  }

  private String besideMethod(JavaType type, Expr.Call call) {
    var name = call.method();
    var arguments = Collections.nCopies(call.arguments().size(), ANY);
    if (!(call.of() instanceof Expr.Static)
        && !members.call(type, name, arguments, true).isEmpty()) {
      return ofTheClass(type, name + "()");
    } else if (arguments.isEmpty() && isThere(members.field(type, name))) {
      return "; use the field " + name;
    }
    var overloads = members.overloads(type, name);
    return overloads.isEmpty() ? "" : ", which has " + String.join(", ", overloads);
  }

  /**
   * Suggests {@code static(...)}, because a profile cannot read a static member through an object.
   */
  private static String ofTheClass(JavaType type, String member) {
    return "; use static(" + type.each().name() + ")." + member;
  }

  private static boolean isThere(Set<JavaType> found) {
    return !found.isEmpty()
        && found.stream().noneMatch(type -> type.isUnknown() || type.name().equals("void"));
  }
}
