package dev.usagetelemetry.cli.list;

import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.profile.BuildLists;
import dev.usagetelemetry.profile.Jsonc;
import dev.usagetelemetry.profile.ProfileException;
import dev.usagetelemetry.profile.ShownText;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Expands {@code subtypes of ...} and {@code methods with ...} in a profile into explicit lists
 * from the server's classes.
 */
public final class ListMaker {

  /**
   * The most classes or methods that {@code subtypes of ...} or {@code methods with ...} may expand
   * to. Each can appear in every message and in the generated documentation.
   */
  static final int MAX_ENTRIES = 1000;

  private static final String OTHER = "Other";

  private final Supplier<List<ClassFiles>> loader;
  private final Set<String> notes = new LinkedHashSet<>();

  /**
   * The methods that each counter's {@code methods with ...} has found, with their names in
   * messages, by the counter's name.
   */
  private final Map<String, Map<Listed, String>> methods = new HashMap<>();

  private final Set<String> countersByClass = new LinkedHashSet<>();
  private @Nullable List<ClassFiles> versions;

  /**
   * Creates an expander for {@code subtypes of ...} and {@code methods with ...}.
   *
   * @param loader lazily reads the classes of each server version. A list gets the entries of all
   *     versions; without any version, nothing is expanded.
   */
  public ListMaker(Supplier<List<ClassFiles>> loader) {
    this.loader = loader;
  }

  /** Returns why methods were left out of the generated lists, or may be counted twice. */
  public List<String> notes() {
    return notes.stream().map(ShownText::printable).toList();
  }

  /**
   * Returns the profile with each {@code subtypes of ...} and {@code methods with ...} expanded
   * into a list, if the server's classes are given.
   */
  public Jsonc withLists(Jsonc profile) throws ProfileException {
    var captured = withEach(profile, "capture", this::capture);
    return withEach(captured, "message", (key, entry) -> entry(entry));
  }

  private interface Change {
    Jsonc of(String key, Jsonc value) throws ProfileException;
  }

  private static Jsonc withEach(Jsonc json, String key, Change change) throws ProfileException {
    var part = member(json, key);
    return part == null ? json : with(json, key, withEach(part, change));
  }

  private static Jsonc withEach(Jsonc json, Change change) throws ProfileException {
    if (!(json instanceof Jsonc.Obj object)) {
      return json;
    }
    var members = new LinkedHashMap<String, Jsonc>();
    for (var member : object.members().entrySet()) {
      members.put(member.getKey(), change.of(member.getKey(), member.getValue()));
    }
    return new Jsonc.Obj(json.line(), members);
  }

  private Jsonc capture(String name, Jsonc capture) throws ProfileException {
    var variants = capture instanceof Jsonc.Arr array ? array.items() : List.of(capture);
    if (variants.stream().anyMatch(each -> text(each, "take").endsWith(".class"))) {
      countersByClass.add(name);
    }
    requireAlone(capture);
    var on = text(capture, "on");
    var point = on.startsWith("exit ") ? Hook.Point.EXIT : Hook.Point.ENTRY;
    var words = (point == Hook.Point.EXIT ? "exit of " : "entry of ") + BuildLists.METHODS;
    var request = member(capture, "on");
    if (request == null || !on.startsWith(words) || versions().isEmpty()) {
      return capture;
    }
    var scope = Scope.of(on.substring(words.length()));
    if (scope.within().isEmpty()) {
      throw request.error("say where your own methods are: \"" + on + " in com.example\"");
    }
    var tokens =
        tokens(
            request,
            OTHER,
            classes -> new AnnotatedMethods(classes, scope, point, notes::add).list());
    methods.put(name, tokens);
    return with(capture, "on", table(request, tokens));
  }

  private static void requireAlone(Jsonc capture) throws ProfileException {
    var places =
        member(capture, "on") instanceof Jsonc.Arr array ? array.items() : List.<Jsonc>of();
    var variants = capture instanceof Jsonc.Arr array ? array.items() : List.<Jsonc>of();
    if (Stream.concat(places.stream(), variants.stream().map(each -> member(each, "on")))
        .anyMatch(
            on -> on instanceof Jsonc.Str place && place.text().contains(BuildLists.METHODS))) {
      throw capture.error(
          "a list cannot be in an array: write \"entry of methods with @GET, @POST in a.b, c.d\"");
    }
  }

  private Jsonc entry(Jsonc entry) throws ProfileException {
    if (member(entry, "tally") instanceof Jsonc.Str) {
      return text(entry, "of").startsWith(BuildLists.SUBTYPES) ? byClass(entry) : byMethod(entry);
    }
    return count(withEach(entry, (key, field) -> entry(field)));
  }

  private Jsonc byClass(Jsonc tally) throws ProfileException {
    var request = member(tally, "of");
    if (request == null || versions().isEmpty()) {
      return tally;
    } else if (!countersByClass.contains(text(tally, "tally"))) {
      throw request.error(
          "a list of subtypes needs a counter that takes a class, as in \"take\": \"argument"
              + " 1.class\"");
    }
    var scope = Scope.of(text(tally, "of").substring(BuildLists.SUBTYPES.length()));
    if (versions().stream().allMatch(classes -> classes.find(scope.subject()).isEmpty())) {
      throw request.error(
          "there is no class " + scope.subject() + versions().get(0).suggestName(scope.subject()));
    }
    var otherwise = text(tally, "else").isEmpty() ? OTHER : text(tally, "else");
    var tokens = tokens(request, otherwise, classes -> Subtypes.in(classes, scope));
    var listed = with(tally, "of", table(request, tokens));
    return marked(with(listed, "else", new Jsonc.Str(request.line(), otherwise)), tokens);
  }

  private Jsonc byMethod(Jsonc tally) {
    var tokens = methods.get(text(tally, "tally"));
    return tokens == null || member(tally, "of") != null ? tally : marked(tally, tokens);
  }

  /**
   * If a field counts the calls of a generated list of methods, and all of them are deprecated,
   * returns it marked as deprecated. The author's own {@code deprecated} entry wins.
   */
  private Jsonc count(Jsonc field) {
    var tokens = methods.get(text(field, "count"));
    return tokens != null
            && member(field, "deprecated") == null
            && tokens.keySet().stream().allMatch(Listed::isDeprecated)
        ? with(field, "deprecated", new Jsonc.Obj(field.line(), Map.of()))
        : field;
  }

  /**
   * Returns a field that counts by class or method, with the names of the deprecated classes or
   * methods added to its {@code deprecated} entry. What the author wrote there wins.
   */
  private static Jsonc marked(Jsonc tally, Map<Listed, String> tokens) {
    var marks = new LinkedHashMap<String, Jsonc>();
    var own = member(tally, "deprecated");
    if (own instanceof Jsonc.Obj object
        && object.members().values().stream().anyMatch(Jsonc.Obj.class::isInstance)) {
      marks.putAll(object.members());
    } else if (own != null) {
      return tally;
    }
    tokens.forEach((entry, token) -> {
      if (entry.isDeprecated()) {
        marks.putIfAbsent(token, new Jsonc.Obj(tally.line(), Map.of()));
      }
    });
    return marks.isEmpty() ? tally : with(tally, "deprecated", new Jsonc.Obj(tally.line(), marks));
  }

  private Map<Listed, String> tokens(
      Jsonc request, String reserved, Function<ClassFiles, List<Listed>> search)
      throws ProfileException {
    var byName = new TreeMap<String, Listed>();
    versions()
        .forEach(
            each -> search.apply(each).forEach(one -> byName.merge(one.name(), one, Listed::with)));
    if (byName.isEmpty()) {
      throw request.error(
          "the class path has nothing for this list"
              + notes().stream().findFirst().map(note -> "; " + note).orElse(""));
    } else if (byName.size() > MAX_ENTRIES) {
      throw request.error(
          "a list has at most %s entries, not %s: name fewer packages after \"in\""
              .formatted(MAX_ENTRIES, byName.size()));
    }
    return ListTokens.of(byName.values(), reserved);
  }

  /**
   * Builds the JSON table that maps each listed class or hooked method to its name in messages. A
   * method that overrides several listed methods counts under the first one.
   */
  private static Jsonc table(Jsonc request, Map<Listed, String> tokens) {
    var table = new LinkedHashMap<String, Jsonc>();
    tokens.forEach((entry, token) ->
        entry.keys().forEach(key -> table.putIfAbsent(key, new Jsonc.Str(request.line(), token))));
    return new Jsonc.Obj(request.line(), table);
  }

  private List<ClassFiles> versions() {
    if (versions == null) {
      versions = loader.get();
    }
    return versions;
  }

  private static @Nullable Jsonc member(Jsonc json, String key) {
    return json instanceof Jsonc.Obj object ? object.members().get(key) : null;
  }

  private static String text(Jsonc json, String key) {
    return member(json, key) instanceof Jsonc.Str string ? string.text() : "";
  }

  private static Jsonc with(Jsonc object, String key, Jsonc value) {
    var members = new LinkedHashMap<>(((Jsonc.Obj) object).members());
    members.put(key, value);
    return new Jsonc.Obj(object.line(), members);
  }
}
