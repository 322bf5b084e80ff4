package dev.usagetelemetry.cli.init;

import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.cli.classfile.ClassShape;
import dev.usagetelemetry.cli.classfile.Signature;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Drafts the section {@code configuration} of a profile's message from a server's booleans, numbers
 * and enums.
 */
final class ConfigurationDraft {

  static final String SECTION = "configuration";

  /**
   * Matches the names of numbers, such as ports, ids, times and secrets, that {@code init} leaves
   * out of a profile because they could identify a server. The name must be given as lowercase
   * words with spaces.
   */
  private static final Pattern IDENTIFYING_NUMBER =
      Pattern.compile(
          ".*\\b(\\w*(?<!re|sup|trans|ex|im)port\\w*|id|pid|uid|ip|address|timestamp)[0-9]*\\b.*"
              + "|.*(hash|code|state|status|timeout|time|millis|nanos|date)"
              + "|.*(passw|secret|seed|salt|token).*");

  /**
   * Matches the names of numeric fields that hold a size or a limit. {@code init} ignores other
   * numeric fields, because they may hold a time or an address.
   */
  private static final Pattern AMOUNT =
      Pattern.compile("_?(max|min|num)[A-Z].*|(?i:.*(size|limit|count|threads|capacity))");

  /**
   * Matches the names of lifecycle flags such as {@code running}. They are useless in a message,
   * because a server reports only while it runs.
   */
  private static final Pattern LIFE_CYCLE =
      Pattern.compile(
          "open|terminate|(.* )?(running|alive|serving|start(ed|ing)|stopp(ed|ing)|clos(ed|ing)|shutdown)_?");

  /**
   * {@code init} ignores an enum with more constants than this, because the profile's author should
   * choose which ones to send.
   */
  private static final int MAX_TOKENS = 20;

  private final ClassFiles classes;

  ConfigurationDraft(ClassFiles classes) {
    this.classes = classes;
  }

  /**
   * Returns the drafted message fields, which may have duplicate keys. Getters come before fields,
   * because they change less often between versions.
   */
  List<DraftedField> fields(List<ValueSource> sources) {
    var found = new ArrayList<DraftedField>();
    for (var source : sources) {
      source.getters().forEach(getter -> ofGetter(source, getter).ifPresent(found::add));
    }
    for (var source : sources) {
      source.fields().forEach((name, type) -> ofField(source, name, type).ifPresent(found::add));
    }
    return found;
  }

  private Optional<DraftedField> ofGetter(ValueSource source, ClassShape.Method getter) {
    var name = getter.name();
    var isSetting = source.kind() == ValueSource.Kind.SETTINGS;
    if (getter.descriptor().equals("()Z") && (isSetting || name.matches("(is|has)[A-Z].*"))) {
      return flag(source, name, name + "()");
    }
    var isNumber =
        getter.descriptor().matches("\\(\\)[IJ]") && (isSetting || name.matches("get[A-Z].*"));
    return isNumber ? number(source, name, name + "()") : Optional.empty();
  }

  private Optional<DraftedField> ofField(ValueSource source, String name, String type) {
    if (type.equals("Z")) {
      return flag(source, name, name);
    } else if (type.matches("[IJ]")) {
      return AMOUNT.matcher(name).matches() ? number(source, name, name) : Optional.empty();
    }
    var constants =
        classes
            .find(Signature.ofField(type, Map.of()).name())
            .map(ClassShape::constants)
            .orElse(List.of());
    if (constants.isEmpty() || constants.size() > MAX_TOKENS) {
      return Optional.empty();
    }
    var tokens =
        constants.stream()
            .map(each -> "\"%s\": \"%s\"".formatted(each, ProfileNames.token(each)))
            .collect(Collectors.joining(", ", "\"of\": { ", " }, "));
    return Optional.of(field(source, name, "token", name, tokens));
  }

  private static Optional<DraftedField> flag(ValueSource source, String member, String step) {
    return LIFE_CYCLE.matcher(ProfileNames.words(member)).matches()
        ? Optional.empty()
        : Optional.of(field(source, member, "flag", step, ""));
  }

  private static Optional<DraftedField> number(ValueSource source, String member, String step) {
    return IDENTIFYING_NUMBER.matcher(ProfileNames.words(member).replace('_', ' ')).matches()
        ? Optional.empty()
        : Optional.of(field(source, member, "number", step, ""));
  }

  private static DraftedField field(
      ValueSource source, String member, String kind, String step, String moreKeys) {
    var key = source.nameFor(member);
    var json =
        "{ \"%s\": \"%s.%s\", %s\"about\": \"%s\" }"
            .formatted(kind, source.path(), step, moreKeys, ProfileNames.words(key));
    return new DraftedField(SECTION, key, json, "");
  }
}
