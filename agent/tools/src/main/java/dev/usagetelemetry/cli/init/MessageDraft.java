package dev.usagetelemetry.cli.init;

import dev.usagetelemetry.cli.classfile.ClassFiles;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the {@code message} part of the profile that {@code init} drafts. */
final class MessageDraft {

  private static final String NO_VERSION =
      "// the jar states no version: use \"members\" to find it, or \"brand --set version=\"\n";

  /**
   * If the server and its configuration yield fewer message fields than this, the server is
   * probably a facade, and the objects that it refers to are searched too.
   */
  private static final int ENOUGH_VALUES = 4;

  /**
   * The most configuration fields in a drafted profile, whose author has to review and describe
   * each one.
   */
  private static final int MAX_SETTINGS = 40;

  private static final int MAX_CONTAINERS = 20;

  /**
   * Top-level keys with a fixed meaning in a message, so {@code init} drafts no count for a
   * collection with such a name.
   */
  private static final Set<String> TAKEN_KEYS =
      Set.of("version", "tag", "cluster", "gossip", ConfigurationDraft.SECTION);

  private final ClassFiles classes;
  private final ServerStart start;
  private final DraftCheck check;

  MessageDraft(ClassFiles classes, ServerStart start, DraftCheck check) {
    this.classes = classes;
    this.start = start;
    this.check = check;
  }

  String sections() {
    var search = new ValueSources(start.server(), classes);
    var sources = search.serverAndSettings();
    if (settings(sources).size() + containers(sources).size() < ENOUGH_VALUES) {
      sources = search.withParts();
    }
    var version = new VersionDraft(classes, start).field().filter(check::accepts);
    var entries = new ArrayList<String>();
    version.map(MessageDraft::withComment).ifPresent(entries::add);
    var settings = settings(sources);
    if (!settings.isEmpty()) {
      entries.add(configuration(settings));
    }
    containers(sources).stream().map(MessageDraft::withComment).forEach(entries::add);
    return ((version.isEmpty() ? NO_VERSION : "")
            + NodeIdDraft.remark(start.server())
            + String.join(",\n", entries))
        .indent(4)
        .stripTrailing();
  }

  private List<DraftedField> settings(List<ValueSource> sources) {
    var keys = new HashSet<String>();
    return accepted(new ConfigurationDraft(classes).fields(sources))
        .filter(field -> keys.add(field.key()))
        .limit(MAX_SETTINGS)
        .toList();
  }

  private List<DraftedField> containers(List<ValueSource> sources) {
    var sections = new HashSet<>(TAKEN_KEYS);
    return accepted(new ContainerDraft(classes).fields(sources))
        .filter(field -> sections.add(field.section()))
        .limit(MAX_CONTAINERS)
        .toList();
  }

  private Stream<DraftedField> accepted(List<DraftedField> guesses) {
    return guesses.stream().filter(check::accepts);
  }

  private static String withComment(DraftedField field) {
    return "// " + field.comment() + "\n" + field.entry();
  }

  private static String configuration(List<DraftedField> fields) {
    return """
        "%s": {
          // from the getters and fields of the class, and of the objects that look like its configuration
        %s
        }"""
        .formatted(
            ConfigurationDraft.SECTION,
            fields.stream().map(field -> "  " + field.member()).collect(Collectors.joining(",\n")));
  }
}
