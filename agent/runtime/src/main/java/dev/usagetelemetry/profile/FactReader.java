package dev.usagetelemetry.profile;

import dev.usagetelemetry.model.Fact;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.TreeSet;

final class FactReader {

  private FactReader() {}

  /**
   * Returns the optional facts about the machine that a profile asks for, each once and in the
   * order of {@link Fact}.
   */
  static List<Fact> read(Jsonc json) throws ProfileException {
    var byKey = new LinkedHashMap<String, Fact>();
    for (var fact : Fact.values()) {
      byKey.put(fact.key(), fact);
    }
    var asked = new TreeSet<Fact>();
    for (var word : Keys.strings(json)) {
      Keys.constant(word, List.copyOf(byKey.keySet()));
      asked.add(byKey.get(word.text()));
    }
    return List.copyOf(asked);
  }
}
