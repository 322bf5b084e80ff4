package dev.usagetelemetry.profile;

import dev.usagetelemetry.model.Field;
import dev.usagetelemetry.model.Field.Vocabulary;
import dev.usagetelemetry.model.StringShape;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads from a profile the fixed list of words (tokens) that a field may send in place of the
 * server's own texts.
 */
final class VocabularyReader {

  private VocabularyReader() {}

  /**
   * Reads the fixed list of words that one field may send.
   *
   * @param keys the field's keys
   * @param source the field's expressions, or its conditions with their words
   * @param states whether to accept only the words of {@link Field#STATES}
   */
  static Vocabulary read(Keys keys, Jsonc source, boolean states) throws ProfileException {
    var tokens = new LinkedHashMap<String, String>();
    if (Keys.joined(source) instanceof Jsonc.Obj cases) {
      for (var json : cases.members().values()) {
        var token = token(Keys.string(json), states);
        tokens.put(token, token);
      }
    } else {
      listed(keys.require("of"), states, tokens);
    }
    var otherwise = keys.get("else");
    return new Vocabulary(tokens, otherwise == null ? null : token(Keys.string(otherwise), states));
  }

  /**
   * Returns the words that a tally (a count per word) may send if it has no {@code of} list: the
   * labels of its counter's hooked methods, and its {@code else} word.
   */
  static Vocabulary ofPlaces(Keys keys, List<String> labels) throws ProfileException {
    var tokens = new LinkedHashMap<String, String>();
    labels.forEach(label -> tokens.put(label, label));
    var otherwise = keys.get("else");
    return new Vocabulary(tokens, otherwise == null ? null : token(Keys.string(otherwise), false));
  }

  /**
   * Adds to {@code tokens} the word to send for each text of the server. {@code of} is either an
   * object from texts to words, or a list of texts that are sent as they are.
   */
  private static void listed(Jsonc of, boolean states, Map<String, String> tokens)
      throws ProfileException {
    if (of instanceof Jsonc.Obj table) {
      for (var entry : table.members().entrySet()) {
        tokens.put(entry.getKey(), token(Keys.string(entry.getValue()), states));
      }
    } else {
      for (var json : Keys.strings(of)) {
        var token = token(json, states);
        tokens.put(token, token);
      }
    }
  }

  static String token(Jsonc.Str json, boolean states) throws ProfileException {
    BuildLists.requireMade(json);
    var token = json.text();
    ProfileReader.requireShort(token, json.line());
    if (!StringShape.TOKEN.fits(token)) {
      throw json.error(
          "a token starts with a capital letter and has letters and digits only: \""
              + token
              + "\"");
    }
    if (states && !Field.STATES.contains(token)) {
      throw json.error("\"" + token + "\" is not a state" + NearestKey.hint(token, Field.STATES));
    }
    return token;
  }
}
