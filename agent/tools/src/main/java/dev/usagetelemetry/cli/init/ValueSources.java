package dev.usagetelemetry.cli.init;

import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.cli.classfile.ClassShape;
import dev.usagetelemetry.cli.classfile.MethodEffect;
import dev.usagetelemetry.cli.classfile.Signature;
import dev.usagetelemetry.cli.init.ValueSource.Kind;
import dev.usagetelemetry.cli.init.ValueSource.Member;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the objects in the fields of a captured object, such as a server's configuration. It
 * follows no getter, since a getter may build a new object that says nothing about the server.
 */
final class ValueSources {

  /** Matches the words with which the names of configuration classes end. */
  static final String SETTINGS = "Config(uration)?|Conf|Settings?|Options|Properties";

  /** The number of fields to follow. It takes two if a service holds the configuration. */
  private static final int MAX_DEPTH = 2;

  private final ClassFiles classes;
  private final Predicate<String> isOwn;
  private final MethodEffect effects;

  /** The classes that are read already, so that no value is drafted twice. */
  private final Set<String> seen = new HashSet<>();

  ValueSources(Predicate<String> isOwn, ClassFiles classes) {
    this.classes = classes;
    this.isOwn = isOwn;
    this.effects = new MethodEffect(classes);
  }

  static boolean isNamedLikeSettings(String className) {
    return className.matches(".*(" + SETTINGS + ")(\\d*Impl|\\$)?");
  }

  /** Returns a captured object, followed by its settings and, for a server, by its parts. */
  List<ValueSource> from(Kind kind, String capture, ClassShape shape) {
    var found = new ArrayList<ValueSource>();
    if (seen.add(shape.name())) {
      found.add(new ValueSource(kind, capture, capture, membersOf(shape)));
    }
    var from = 0;
    for (var depth = 0; depth < MAX_DEPTH; depth++) {
      var level = List.copyOf(found.subList(from, found.size()));
      from = found.size();
      level.forEach(
          outer -> outer.members().forEach(it -> follow(outer, it).ifPresent(found::add)));
    }
    found.sort(Comparator.comparing(ValueSource::kind));
    return found;
  }

  private Optional<ValueSource> follow(ValueSource outer, Member member) {
    var type = member.type().name();
    var isSettings = type.matches(".*(" + SETTINGS + ")[^.]*");
    // Of several fields, one may hold mere defaults. Their class then counts as seen, but is not
    // read.
    var fields = outer.fieldsBehind(member);
    if (!(isSettings || outer.kind() == Kind.SERVER)
        || !isOwn.test(type)
        || mayBeProxy(type)
        || fields.stream().noneMatch(field -> field.type().name().equals(type))
        || !seen.add(type)
        || fields.size() > 1) {
      return Optional.empty();
    }
    var kind = isSettings ? Kind.SETTINGS : Kind.PART;
    var path = outer.pathOf(fields.get(0));
    return classes
        .find(type)
        .filter(shape -> shape.constants().isEmpty())
        .map(shape -> isSettings ? shape : Product.onlyImplementationOf(shape, classes))
        .map(shape -> new ValueSource(kind, path, fields.get(0).property(), membersOf(shape)));
  }

  /**
   * Returns the getters, which change less often between versions, and then the fields. Members
   * that are inherited from a framework say nothing about the product, and are left out.
   */
  private List<Member> membersOf(ClassShape shape) {
    var members = new ArrayList<Member>();
    var mayBeProxy = mayBeProxy(shape.name());
    for (var declaring : classes.withSupers(shape.name())) {
      if (declaring.equals(shape) || isOwn.test(declaring.name())) {
        for (var method : declaring.methods()) {
          if (!mayBeProxy && isGetter(method) && effects.onlyReads(shape, method)) {
            var type = Signature.ofMethod(method.signature(), Map.of()).get(0);
            members.add(new Member(method.name(), true, type));
          }
        }
        for (var field : declaring.fields().entrySet()) {
          if (!declaring.staticFields().contains(field.getKey())
              && !isLazy(field.getKey(), declaring)) {
            members.add(
                new Member(field.getKey(), false, Signature.ofField(field.getValue(), Map.of())));
          }
        }
      }
    }
    members.removeIf(
        it -> !it.name().matches("_?[a-z]\\w*") || ProfileNames.isGenerated(it.name()));
    // Spring injects a lazy collection as a proxy, whose size() creates the beans.
    if (classes.mentionedBy(shape.name()).contains("org.springframework.context.annotation.Lazy")) {
      members.removeIf(it -> it.type().name().startsWith("java.util."));
    }
    members.sort(Comparator.comparing(member -> !member.isGetter()));
    return members;
  }

  /** A container may hand out a proxy for such a bean, whose getters would create the bean. */
  private boolean mayBeProxy(String type) {
    return Stream.concat(Stream.of(type), classes.subtypesOf(type).stream())
        .flatMap(name -> classes.find(name).stream())
        .anyMatch(shape -> shape.isAnnotated(".*(Scoped?|Refreshable|Lazy)"));
  }

  /** The field of a lazy value in Scala is 0 or false until its first use. */
  private static boolean isLazy(String field, ClassShape shape) {
    return shape.methods().stream().anyMatch(method -> method.name().equals(field + "$lzycompute"));
  }

  private static boolean isGetter(ClassShape.Method method) {
    return method.parameterCount() == 0 && !method.isStatic() && !method.result().equals("void");
  }
}
