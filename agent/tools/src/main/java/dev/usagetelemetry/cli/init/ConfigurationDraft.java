package dev.usagetelemetry.cli.init;

import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.cli.classfile.ClassShape;
import dev.usagetelemetry.cli.classfile.MethodEffect;
import dev.usagetelemetry.cli.classfile.Signature;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Guesses the flags and sizes of a server, and of the objects that hold its configuration. */
final class ConfigurationDraft {

  /** Endings of names that tell where a server is or who uses it, not a size. */
  private static final Set<String> NO_NUMBERS =
      Set.of("port", "id", "pid", "hash", "code", "state", "status", "timeout", "time", "hashcode");

  /** The simple name of a class that holds settings. */
  private static final Pattern HOLDS_SETTINGS =
      Pattern.compile(".*[.$][^.$]*(Config|Conf$|Settings|Options)[^.$]*");

  private static final Pattern SECRET = Pattern.compile("(?i).*(passw|secret|seed|salt|token).*");

  /** A service that hands out the configuration of each part is two steps from the server. */
  private static final int DEEPEST = 2;

  /** People have to read and describe each one. */
  private static final int MAX_SETTINGS = 40;

  private final ClassFiles classes;
  private final MethodEffect effects;
  private final Map<String, String> fields = new LinkedHashMap<>();
  private final Set<String> seen = new HashSet<>();

  ConfigurationDraft(ClassFiles classes) {
    this.classes = classes;
    this.effects = new MethodEffect(classes);
  }

  /** The section as a profile has it; empty if nothing was found. */
  String section(ClassShape server) {
    seen.add(server.name());
    search(server, "server", 0);
    return fields.isEmpty()
        ? ""
        : """
            "configuration": {
              // from the getters of the class, and of the objects that look like its configuration
            %s
            }"""
            .formatted(
                fields.entrySet().stream()
                    .map(field -> "  \"" + field.getKey() + "\": " + field.getValue())
                    .collect(Collectors.joining(",\n")));
  }

  private void search(ClassShape shape, String path, int depth) {
    // What a server inherits is mostly its framework's.
    var declaring = depth == 0 ? List.of(shape) : classes.withSupers(shape.name());
    var getters =
        declaring.stream()
            .filter(each -> !classes.isJdk(each.name()))
            .flatMap(each -> each.methods().stream())
            .filter(method -> method.parameterCount() == 0 && (depth == 0 || !method.isStatic()))
            .filter(method -> method.name().matches("[a-z][A-Za-z0-9]*"))
            .filter(method -> !ProfileNames.isGenerated(method.name()))
            .toList();
    getters.forEach(getter -> addValue(shape, getter, path, depth > 0));
    if (depth == DEEPEST) {
      return;
    }
    for (var getter : getters) {
      if (holdsSettings(getter.result())
          && !getter.isStatic()
          && effects.onlyReads(shape, getter)) {
        descend(getter.result(), path + "." + getter.name() + "()", depth);
      }
    }
    for (var field : new TreeMap<>(shape.fields()).entrySet()) {
      var type = Signature.ofField(field.getValue(), Map.of()).name();
      var name = field.getKey();
      if (holdsSettings(type) && !shape.staticFields().contains(name) && !name.contains("$")) {
        descend(type, path + "." + name, depth);
      }
    }
  }

  private boolean holdsSettings(String type) {
    return HOLDS_SETTINGS.matcher(type).matches() && !classes.isJdk(type);
  }

  private void descend(String type, String path, int depth) {
    if (seen.add(type)) {
      classes.find(type).ifPresent(shape -> search(shape, path, depth + 1));
    }
  }

  /**
   * Adds a getter if it returns a flag or a size.
   *
   * @param isSetting whether its class holds settings, whose getters often have no prefix
   */
  private void addValue(
      ClassShape shape, ClassShape.Method getter, String path, boolean isSetting) {
    var name = getter.name();
    var flag = getter.descriptor().equals("()Z") && (isSetting || name.matches("(is|has)[A-Z].*"));
    var size =
        getter.descriptor().matches("\\(\\)[IJ]")
            && (isSetting || name.matches("get[A-Z].*"))
            && isSize(name);
    if ((flag || size)
        && (!isSetting || fields.size() < MAX_SETTINGS)
        && effects.onlyReads(shape, getter)) {
      fields.putIfAbsent(
          ProfileNames.property(name),
          "{ \"%s\": \"%s.%s()\", \"about\": \"%s\" }"
              .formatted(flag ? "flag" : "number", path, name, ProfileNames.words(name)));
    }
  }

  private static boolean isSize(String method) {
    return !SECRET.matcher(method).matches()
        && NO_NUMBERS.stream().noneMatch(no -> method.toLowerCase(Locale.ROOT).endsWith(no));
  }
}
