package dev.usagetelemetry.profile;

import dev.usagetelemetry.model.Fact;
import java.util.ArrayList;
import java.util.List;

final class FactReader {

  private FactReader() {}

  /**
   * Returns the optional facts about the machine that a profile asks for, each once and in the
   * order of {@link Fact}.
   */
  static List<Fact> read(Jsonc json) throws ProfileException {
    var valid = new ArrayList<String>();
    for (var fact : Fact.values()) {
      valid.add(fact.key());
    }
    var asked = new ArrayList<String>();
    for (var word : Keys.strings(json)) {
      Keys.constant(word, valid);
      asked.add(word.text());
    }
    var facts = new ArrayList<Fact>();
    for (var fact : Fact.values()) {
      if (asked.contains(fact.key())) {
        facts.add(fact);
      }
    }
    return List.copyOf(facts);
  }
}
