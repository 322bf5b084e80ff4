package dev.usagetelemetry.cli.init;

import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.cli.classfile.ClassShape;
import dev.usagetelemetry.cli.init.ValueSource.Kind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Chooses the fields of a drafted message, and the objects to capture for them. */
final class ValuesDraft {

  /** The number of fields that a profile's author can review and describe in a few minutes. */
  private static final int HANDFUL = 8;

  /** A server with fewer values than this is probably a facade, so its parts are read too. */
  private static final int ENOUGH_VALUES = 4;

  private static final int MAX_SERVER_SETTINGS = 40;
  private static final int MAX_SERVER_COUNTS = 20;

  /** Several classes share the fields, because a server may not construct each of the classes. */
  private static final int MAX_CLASSES = 4;

  private final ClassFiles classes;
  private final ValueSources sources;
  private final List<String> captures = new ArrayList<>();
  private final List<DraftedField> fields = new ArrayList<>();
  private final Set<String> keys = new HashSet<>();

  ValuesDraft(String firstCaptures, ValueSources sources, ClassFiles classes) {
    this.classes = classes;
    this.sources = sources;
    captures.add(firstCaptures);
  }

  /** Adds the values of the object that is captured as {@code server}: a handful, or nearly all. */
  void addServer(ClassShape server, boolean takesHandful) {
    var found = new ArrayList<DraftedField>();
    var isSettings =
        ValueSources.isNamedLikeSettings(server.name())
            || server.isAnnotated(".*\\.ConfigurationProperties");
    var kind = isSettings ? Kind.SETTINGS : Kind.SERVER;
    var byKind =
        sources.from(kind, "server", server).stream()
            .collect(Collectors.partitioningBy(source -> source.kind() == Kind.PART));
    accepted(byKind.getOrDefault(false, List.of()), captures()).forEach(found::add);
    if (found.size() < ENOUGH_VALUES) {
      accepted(byKind.getOrDefault(true, List.of()), captures()).forEach(found::add);
    }
    var settings = found.stream().filter(DraftedField::isSetting).limit(MAX_SERVER_SETTINGS);
    var counts =
        found.stream()
            .filter(field -> !field.isSetting())
            .limit(takesHandful ? HANDFUL / 4 : MAX_SERVER_COUNTS);
    addInTurns(List.of(settings.toList(), counts.toList()), takesHandful ? HANDFUL : found.size());
  }

  /**
   * Captures the product's most promising classes, unless the message has enough values.
   *
   * @param needsMain whether the classes count only after the capture {@code main}
   */
  void addObjectsOf(ProductClasses product, boolean needsMain) {
    var groups = new ArrayList<List<DraftedField>>();
    var candidates = product.ranked().iterator();
    while (fields.size() < ENOUGH_VALUES && groups.size() < MAX_CLASSES && candidates.hasNext()) {
      var shape = classes.find(candidates.next()).orElseThrow();
      var name = ProfileNames.key(ProfileNames.simpleName(shape.name()));
      var kind = product.holdsSettings(shape.name()) ? Kind.SETTINGS : Kind.PART;
      var capture = CaptureDraft.settled(name, shape.name(), needsMain);
      var found =
          accepted(sources.from(kind, name, shape), captures() + ",\n" + capture)
              .limit(HANDFUL)
              .toList();
      if (!found.isEmpty()) {
        captures.add(capture);
        groups.add(found);
      }
    }
    addInTurns(groups, HANDFUL);
  }

  private Stream<DraftedField> accepted(List<ValueSource> objects, String withCaptures) {
    return objects.stream()
        .flatMap(new FieldDrafts(classes)::of)
        .filter(field -> new DraftCheck(withCaptures, classes).acceptsMessage(field.entry()))
        .filter(field -> keys.add(field.section() + "." + field.key()));
  }

  /** Takes the first field of each group, then the second, until the message has {@code limit}. */
  private void addInTurns(List<List<DraftedField>> groups, int limit) {
    var chosen =
        IntStream.range(0, limit)
            .boxed()
            .flatMap(turn -> groups.stream().flatMap(group -> group.stream().skip(turn).limit(1)))
            .limit(Math.max(0, limit - fields.size()))
            .toList();
    groups.stream().flatMap(List::stream).filter(chosen::contains).forEach(fields::add);
  }

  String captures() {
    return String.join(",\n", captures);
  }

  /** Returns the JSON of each section of the message. */
  Stream<String> sections() {
    var settings =
        fields.stream().filter(DraftedField::isSetting).map(DraftedField::member).toList();
    var section =
        "\"%s\": {\n  %s\n}".formatted(DraftedField.CONFIGURATION, String.join(",\n  ", settings));
    return Stream.concat(
        settings.isEmpty() ? Stream.empty() : Stream.of(section),
        fields.stream().filter(field -> !field.isSetting()).map(DraftedField::entry));
  }
}
