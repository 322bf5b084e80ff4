package dev.usagetelemetry.profile;

import dev.usagetelemetry.model.Deprecation;
import dev.usagetelemetry.model.FieldKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Reads the key {@code deprecated} of a profile's field, which deprecates either the whole field or
 * some of its tokens (listed values).
 */
final class DeprecationReader {

  static final List<String> KEYS = List.of("removal", "instead");

  private static final String VERSION = "v?[0-9][0-9A-Za-z.+-]{0,38}";

  private DeprecationReader() {}

  static List<Deprecation> read(Jsonc json, FieldKind kind) throws ProfileException {
    if (!(json instanceof Jsonc.Obj object)) {
      throw json.error("\"deprecated\" is an object, such as {} or { \"removal\": \"5.0\" }");
    }
    // If any value is an object, each key names one deprecated token (a listed value) of the field.
    var namesTokens = object.members().values().stream().anyMatch(Jsonc.Obj.class::isInstance);
    if (kind instanceof FieldKind.Token token) {
      if (!namesTokens) {
        throw json.error("name the tokens that are deprecated, as in { \"Old\": {} }");
      }
      return ofTokens(object, token.vocabulary().all());
    } else if (kind instanceof FieldKind.Tally tally) {
      return namesTokens ? ofTokens(object, tally.vocabulary().all()) : List.of(mark("", json));
    } else if (kind instanceof FieldKind.Flag || kind instanceof FieldKind.Count) {
      return List.of(mark("", json));
    }
    throw json.error(
        "\"deprecated\" works only with a flag, a count, a token or a tally of tokens");
  }

  private static List<Deprecation> ofTokens(Jsonc.Obj marks, Set<String> tokens)
      throws ProfileException {
    var all = new ArrayList<Deprecation>();
    for (var mark : marks.members().entrySet()) {
      var token = mark.getKey();
      if (KEYS.contains(token)) {
        throw mark.getValue().error("beside tokens, \"" + token + "\" belongs into each of them");
      } else if (!tokens.contains(token)) {
        var hint = NearestKey.hint(token, List.copyOf(tokens));
        throw mark.getValue().error("\"" + token + "\" is not a token of this field" + hint);
      }
      all.add(mark(token, mark.getValue()));
    }
    return List.copyOf(all);
  }

  private static Deprecation mark(String token, Jsonc json) throws ProfileException {
    var keys = new Keys(json, KEYS);
    var removal = "";
    var written = keys.get("removal");
    if (written != null) {
      removal = written instanceof Jsonc.Str text ? text.text().strip() : "";
      if (!removal.matches(VERSION)) {
        throw written.error("\"removal\" is a version in quotes, such as \"5.0\"");
      }
    }
    var instead = keys.displayText("instead");
    return new Deprecation(token, removal, instead == null ? "" : instead.strip());
  }
}
