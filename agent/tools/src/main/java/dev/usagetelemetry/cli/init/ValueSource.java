package dev.usagetelemetry.cli.init;

import dev.usagetelemetry.cli.classfile.JavaType;
import java.util.List;
import java.util.stream.Stream;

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
    private boolean isLike(Member other) {
      var held = List.of(other.type.name(), other.type.lastArgument().name());
      return !name.equals(other.name) && held.contains(type.name());
    }

    String property() {
      return ProfileNames.property(name);
    }
  }

  /**
   * Returns the fields to follow. Of several that hold the same class, one may hold mere defaults,
   * so only a field with a getter counts.
   */
  Stream<Member> fields() {
    var properties = members.stream().filter(Member::isGetter).map(Member::property).toList();
    var fields = members.stream().filter(member -> !member.isGetter()).toList();
    return fields.stream()
        .filter(it -> properties.contains(it.property()) || fields.stream().noneMatch(it::isLike));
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
