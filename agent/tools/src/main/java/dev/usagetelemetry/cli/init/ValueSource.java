package dev.usagetelemetry.cli.init;

import dev.usagetelemetry.cli.classfile.JavaType;
import java.util.List;

/**
 * An object from which the drafted profile may read values.
 *
 * @param path the expression that gives the object, such as {@code server.config}
 * @param name the name of the capture or the field that holds the object
 */
record ValueSource(Kind kind, String path, String name, List<Member> members) {

  enum Kind {
    SERVER,
    /** A configuration object. Any of its getters gives a setting, whatever its name. */
    SETTINGS,
    /** Any other object of one of the product's classes. */
    PART
  }

  /** A field, or a method without parameters and side effects. */
  record Member(String name, boolean isGetter, JavaType type) {

    private boolean holds(String className) {
      return type.name().equals(className) || type.lastArgument().name().equals(className);
    }

    String property() {
      return ProfileNames.property(name);
    }
  }

  /** Returns the field with a member's name, or else all fields that could hold its object. */
  List<Member> fieldsBehind(Member member) {
    var type = member.type().name();
    var fields = members.stream().filter(it -> !it.isGetter() && it.holds(type)).toList();
    var named = fields.stream().filter(it -> it.property().equals(member.property())).toList();
    return named.isEmpty() ? fields : named.subList(0, 1);
  }

  String pathOf(Member member) {
    return path + "." + member.name() + (member.isGetter() ? "()" : "");
  }

  /**
   * Returns the message key for a member. The object's name is a prefix where the member's name
   * alone would say too little, as in {@code poolMaxSize} and {@code cacheEnabled}.
   */
  String keyOf(Member member) {
    var own = member.property();
    var isVague =
        (kind == Kind.PART && path.contains("."))
            || (kind != Kind.SERVER && own.matches("enabled?|type|mode|size|max|min|limit|count"));
    var subject = name.replaceFirst("(?i)(" + ValueSources.SETTINGS + ")$", "");
    return isVague ? ProfileNames.key(subject + ProfileNames.capitalized(own)) : own;
  }
}
