package dev.usagetelemetry.settings;

import dev.usagetelemetry.model.LogLine;
import dev.usagetelemetry.model.LogText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Recognizes the agent's settings among the property names of an application's configuration, where
 * only an opt-out has an effect. Obeying the others would let one application change the messages
 * of the whole server.
 */
public final class MisplacedSettings {

  private MisplacedSettings() {}

  /**
   * Returns a log line for each setting that one of these names spells in any way. It skips the
   * settings that are variables or system properties too, since frameworks list those as a part of
   * the configuration.
   */
  public static List<LogText> linesFor(Collection<String> names, ProcessValues process) {
    var misplaced = spellingsOf(names);
    try {
      misplaced.removeAll(spellingsOf(process.variables()));
      misplaced.removeAll(spellingsOf(process.properties()));
    } catch (RuntimeException unreadable) {
      // The package consent reports an unreadable source, which counts as an opt-out.
      return List.of();
    }
    var keys = new ArrayList<>(Key.all());
    keys.remove(Key.OPTOUT);
    keys.add(Statements.POLICY);
    var lines = new ArrayList<LogText>(0);
    for (var key : keys) {
      if (misplaced.contains(Key.spelling(Key.propertyOf(key)))) {
        lines.add(LogLine.SETTING_OF_AN_APPLICATION.with(Key.propertyOf(key), Key.variableOf(key)));
      }
    }
    return List.copyOf(lines);
  }

  /**
   * Reduces names to their letters and digits. It drops what a YAML list or map adds, as in {@code
   * profiles[0]} and {@code headers.Authorization}.
   */
  private static Set<String> spellingsOf(Collection<String> names) {
    var headers = Key.spelling(Key.propertyOf(Key.HEADERS));
    var spellings = new HashSet<String>();
    for (var name : names) {
      var index = name.indexOf('[');
      var spelling = Key.spelling(index < 0 ? name : name.substring(0, index));
      spellings.add(spelling.startsWith(headers) ? headers : spelling);
    }
    return spellings;
  }
}
