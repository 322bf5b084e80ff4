package dev.usagetelemetry.cli.init;

import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.cli.classfile.ClassShape;
import dev.usagetelemetry.cli.classfile.DeclaredMembers;
import dev.usagetelemetry.cli.init.ValueSource.Kind;
import dev.usagetelemetry.cli.init.ValueSource.Member;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Drafts message fields from an object's booleans, numbers, enums and collections. */
final class FieldDrafts {

  /** Matches the words in the name of a number that could identify a server, such as a port. */
  private static final Pattern IDENTIFYING_NUMBER =
      Pattern.compile(
          ".*\\b(\\w*(?<!re|sup|trans|ex|im)port\\w*|[pug]?id|ip|pin|address|timestamp)[0-9]*\\b.*"
              + "|.*(hash|code|state|status|timeout|time|millis|nanos|date|key|number| at)"
              + "|.*(passw|secret|seed|salt|token|serial).*");

  /** Finds a whole word that names a size or a limit. Any other number could be an id. */
  private static final Pattern AMOUNT =
      Pattern.compile(
          "^num |(?<![a-z])((max|min)(imum)?|size|limit|count|threads|workers|capacity)(?![a-z])");

  /** Matches names that say nothing about the use of a server, which reports only while it runs. */
  private static final Pattern PLUMBING =
      Pattern.compile(
          "open|terminate|order|empty|valid|help|version|tag|cluster|gossip|configuration|(.* )?(running"
              + "|up|down|alive|serving|initialized|start(ed|ing)|stopp(ed|ing)|clos(ed|ing)|shutdown)");

  /** For an enum with more constants, the profile's author should choose which ones to send. */
  private static final int MAX_TOKENS = 20;

  private final ClassFiles classes;
  private final DeclaredMembers members;

  FieldDrafts(ClassFiles classes) {
    this.classes = classes;
    this.members = new DeclaredMembers(classes);
  }

  /** Returns the fields for an object, the most telling first. Their keys may repeat. */
  Stream<DraftedField> of(ValueSource source) {
    return source.members().stream()
        .filter(member -> !PLUMBING.matcher(wordsOf(member)).matches())
        // An atomic flag holds the state of the moment, even if it is named like a setting.
        .filter(member -> !member.type().name().endsWith(".AtomicBoolean"))
        // A primitive has a value even if the operator has set nothing.
        .sorted(
            Comparator.comparing((Member member) -> !member.type().isPrimitive())
                .thenComparing(
                    member -> !wordsOf(member).matches("max .*|.*(enable|tls|ssl|threads).*")))
        .flatMap(member -> setting(source, member).or(() -> count(source, member)).stream());
  }

  private Optional<DraftedField> setting(ValueSource source, Member member) {
    var type = members.unwrapped(member.type()).name();
    var words = wordsOf(member);
    var key = source.keyOf(member);
    // The size() of a settings class is the number of its options.
    var isProperty =
        source.kind() == Kind.SETTINGS
            ? !words.equals("size")
            : member.name().matches("(is|has|get)[A-Z].*");
    var constants = classes.find(type).map(ClassShape::constants).orElse(List.of());
    var value = "\"" + source.pathOf(member) + "\"";
    if (member.isGetter() && !isProperty) {
      return Optional.empty();
    } else if (type.matches("boolean|java.lang.Boolean")) {
      value = "\"flag\": " + value;
    } else if (type.matches("int|long|java.lang.(Integer|Long)")
        && AMOUNT.matcher(words).find()
        && Stream.of(words, ProfileNames.words(key))
            .noneMatch(IDENTIFYING_NUMBER.asMatchPredicate())) {
      value = "\"number\": " + value;
    } else if (!constants.isEmpty() && constants.size() <= MAX_TOKENS) {
      value =
          constants.stream()
              .map(each -> "\"%s\": \"%s\"".formatted(each, ProfileNames.token(each)))
              .collect(Collectors.joining(", ", "\"token\": " + value + ", \"of\": { ", " }"));
    } else {
      return Optional.empty();
    }
    var json = "{ %s, \"about\": \"%s\" }".formatted(value, ProfileNames.words(key));
    return Optional.of(new DraftedField(DraftedField.CONFIGURATION, key, json));
  }

  private Optional<DraftedField> count(ValueSource source, Member member) {
    var type = member.type();
    // A collection of settings holds options, and not things that exist. The getters of a server's
    // parts often compute a collection anew at each call.
    if (!members.isCollectionOfObjects(type)
        || source.kind() == Kind.SETTINGS
        || ValueSources.isNamedLikeSettings(type.name())
        || ValueSources.isNamedLikeSettings(ProfileNames.capitalized(member.property()))
        || (member.isGetter() && source.kind() == Kind.PART)) {
      return Optional.empty();
    }
    var key = source.keyOf(member);
    // [*] skips the unused places of an array.
    var path = source.pathOf(member) + (type.isArray() ? "[*]" : "");
    var json = "{ \"count\": \"%s\", \"about\": \"Number of %s\" }";
    return Optional.of(
        new DraftedField(key, "count", json.formatted(path, ProfileNames.words(key))));
  }

  private static String wordsOf(Member member) {
    return ProfileNames.words(member.name()).replace('_', ' ').strip();
  }
}
