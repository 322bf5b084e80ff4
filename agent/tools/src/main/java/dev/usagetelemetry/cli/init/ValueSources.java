package dev.usagetelemetry.cli.init;

import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.cli.classfile.ClassShape;
import dev.usagetelemetry.cli.classfile.MethodEffect;
import dev.usagetelemetry.cli.classfile.Signature;
import dev.usagetelemetry.cli.init.ValueSource.Kind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Finds the objects from which a drafted profile reads values, such as the server and its
 * configuration.
 */
final class ValueSources {

  private static final Pattern HOLDS_SETTINGS =
      Pattern.compile(".*[.$][^.$]*(Config|Conf$|Setting|Options)[^.$]*");

  /**
   * The number of references to follow from the server. A second step is needed if a service object
   * hands out the configuration.
   */
  private static final int MAX_DEPTH = 2;

  private final ClassShape server;
  private final ClassFiles classes;
  private final Product product;
  private final MethodEffect effects;

  ValueSources(ClassShape server, ClassFiles classes) {
    this.server = server;
    this.classes = classes;
    this.product = new Product(server.name(), classes);
    this.effects = new MethodEffect(classes);
  }

  List<ValueSource> serverAndSettings() {
    return search(false);
  }

  List<ValueSource> withParts() {
    return search(true);
  }

  private record Reference(String step, String name, String type) {}

  private List<ValueSource> search(boolean takesParts) {
    Set<String> seen = new HashSet<>(Set.of(server.name()));
    var found = new ArrayList<>(List.of(source(Kind.SERVER, "server", "", server)));
    var from = 0;
    for (var depth = 0; depth < MAX_DEPTH; depth++) {
      var level = List.copyOf(found.subList(from, found.size()));
      from = found.size();
      for (var outer : level) {
        for (var reference : referencesIn(outer)) {
          var type = reference.type();
          var isSettings = HOLDS_SETTINGS.matcher(type).matches() && !classes.isJdk(type);
          var isPart = takesParts && depth == 0 && product.has(type);
          if ((isSettings || isPart) && seen.add(type)) {
            var kind = isSettings ? Kind.SETTINGS : Kind.PART;
            var path = outer.path() + "." + reference.step();
            classes
                .find(type)
                .filter(shape -> shape.constants().isEmpty())
                .map(shape -> isSettings ? shape : Product.onlyImplementationOf(shape, classes))
                .ifPresent(shape -> found.add(source(kind, path, reference.name(), shape)));
          }
        }
      }
    }
    return found;
  }

  /**
   * Returns an object's getters and then its fields. Getters come first, because they change less
   * often between versions.
   */
  private static List<Reference> referencesIn(ValueSource source) {
    var references = new ArrayList<Reference>();
    for (var getter : source.getters()) {
      var name = getter.name();
      references.add(new Reference(name + "()", ProfileNames.property(name), getter.result()));
    }
    source
        .fields()
        .forEach(
            (name, signature) ->
                references.add(
                    new Reference(name, name, Signature.ofField(signature, Map.of()).name())));
    return references;
  }

  private ValueSource source(Kind kind, String path, String name, ClassShape shape) {
    var getters = new ArrayList<ClassShape.Method>();
    var fields = new TreeMap<String, String>();
    for (var declaring : classes.withSupers(shape.name())) {
      // Skip members inherited from a framework, which say nothing about the product, except in a
      // configuration object.
      if (declaring.equals(shape)
          || product.has(declaring.name())
          || (kind == Kind.SETTINGS && !classes.isJdk(declaring.name()))) {
        declaring.methods().stream()
            .filter(method -> isGetter(method) && effects.onlyReads(shape, method))
            .forEach(getters::add);
        declaring
            .fields()
            .forEach(
                (field, signature) -> {
                  if (isNamedByHand(field) && !declaring.staticFields().contains(field)) {
                    fields.putIfAbsent(field, signature);
                  }
                });
      }
    }
    return new ValueSource(kind, path, name, getters, fields);
  }

  private static boolean isGetter(ClassShape.Method method) {
    return method.parameterCount() == 0
        && !method.isStatic()
        && !method.result().equals("void")
        && isNamedByHand(method.name());
  }

  private static boolean isNamedByHand(String member) {
    return member.matches("_?[a-z]\\w*") && !ProfileNames.isGenerated(member);
  }
}
