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

/**
 * Guesses the flags, sizes and enums of a server, and of the objects that hold its configuration.
 */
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

  /** A longer list needs a choice by the author. */
  private static final int MAX_TOKENS = 20;

  private final ClassFiles classes;
  private final MethodEffect effects;
  private final Map<String, String> fields = new LinkedHashMap<>();
  private final Set<String> seen = new HashSet<>();

  /** The objects that were searched, by path. */
  private final Map<String, ClassShape> holders = new LinkedHashMap<>();

  ConfigurationDraft(ClassFiles classes) {
    this.classes = classes;
    this.effects = new MethodEffect(classes);
  }

  /** The section as a profile has it; empty if nothing was found. */
  String section(ClassShape server) {
    seen.add(server.name());
    search(server, "server", 0);
    // Getters come first, since they change less often between versions.
    holders.forEach(this::addFields);
    return fields.isEmpty()
        ? ""
        : """
            "configuration": {
              // from the getters and fields of the class, and of the objects that look like its configuration
            %s
            }"""
            .formatted(
                fields.entrySet().stream()
                    .map(field -> "  \"" + field.getKey() + "\": " + field.getValue())
                    .collect(Collectors.joining(",\n")));
  }

  private void search(ClassShape shape, String path, int depth) {
    holders.put(path, shape);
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
      add(name, flag ? "flag" : "number", path + "." + name + "()", "");
    }
  }

  private void addFields(String path, ClassShape shape) {
    for (var field : new TreeMap<>(shape.fields()).entrySet()) {
      var name = field.getKey();
      var type = field.getValue();
      if (shape.staticFields().contains(name) || !mayAdd(name)) {
        continue;
      }
      var tokens = tokens(Signature.ofField(type, Map.of()).name());
      // Other numbers may be a point in time or an address, which tells one server from another.
      var isAmount =
          name.matches("_?(max|min|num)[A-Z].*|(?i:.*(size|limit|count|threads|capacity))");
      if (type.equals("Z")) {
        add(name, "flag", path + "." + name, "");
      } else if (type.matches("[IJ]") && isAmount && isSize(name)) {
        add(name, "number", path + "." + name, "");
      } else if (!tokens.isEmpty()) {
        add(name, "token", path + "." + name, tokens);
      }
    }
  }

  private boolean mayAdd(String member) {
    return fields.size() < MAX_SETTINGS
        && member.matches("_?[a-z]\\w*")
        && !ProfileNames.isGenerated(member);
  }

  /** The key "of" for an enum, with a comma after it; empty for any other type. */
  private String tokens(String type) {
    var constants = classes.find(type).map(ClassShape::constants).orElse(List.of());
    return constants.isEmpty() || constants.size() > MAX_TOKENS
        ? ""
        : constants.stream()
            .map(each -> "\"%s\": \"%s\"".formatted(each, ProfileNames.token(each)))
            .collect(Collectors.joining(", ", "\"of\": { ", " }, "));
  }

  private void add(String member, String kind, String expression, String moreKeys) {
    fields.putIfAbsent(
        ProfileNames.property(member),
        "{ \"%s\": \"%s\", %s\"about\": \"%s\" }"
            .formatted(kind, expression, moreKeys, ProfileNames.words(member)));
  }

  private static boolean isSize(String method) {
    return !SECRET.matcher(method).matches()
        && NO_NUMBERS.stream().noneMatch(no -> method.toLowerCase(Locale.ROOT).endsWith(no));
  }
}
