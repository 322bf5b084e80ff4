package dev.usagetelemetry.cli.document;

import dev.usagetelemetry.cli.Command;
import dev.usagetelemetry.cli.OwnJar;
import dev.usagetelemetry.entry.Typed;
import dev.usagetelemetry.file.NamedFile;
import dev.usagetelemetry.file.UnusableFile;
import dev.usagetelemetry.profile.Jsonc;
import dev.usagetelemetry.profile.JsoncReader;
import dev.usagetelemetry.profile.NearestKey;
import dev.usagetelemetry.profile.ProfileException;
import dev.usagetelemetry.profile.ShownText;
import java.io.File;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Facts about the collected data that only the vendor knows: who is responsible for it, what it is
 * for, where it goes and when it is deleted. Every document takes them from one file, {@code
 * facts.json}.
 *
 * @param text the file's text, to bake into a jar; empty without a file
 */
public record VendorFacts(Map<String, String> values, String text) {

  /** Their place in a vendor's jar. */
  public static final String ENTRY = "agent/facts.json";

  /** Every key with its meaning, in the order of a record of processing. */
  static final Map<String, String> KEYS = keys();

  /** Without these, nobody knows whom to ask or when the data is deleted. */
  private static final List<String> REQUIRED =
      List.of("controller", "contact", "purpose", "retention");

  private static final int LONGEST = 64 * 1024;

  /** For a jar without facts. */
  public static final VendorFacts NONE = new VendorFacts(Map.of(), "");

  private static Map<String, String> keys() {
    var keys = new LinkedHashMap<String, String>();
    keys.put("controller", "who is responsible for it");
    keys.put("contact", "whom to contact");
    keys.put("purpose", "what it is for");
    keys.put("legalBasis", "legal basis");
    keys.put("recipients", "who else receives it");
    keys.put("processor", "who runs the endpoint");
    keys.put("location", "where it is stored");
    keys.put("retention", "how long it is stored");
    keys.put("access", "who may see individual messages");
    keys.put("figures", "where statistics from it are published");
    return keys;
  }

  /** Reads them from a file: JSON with comments, like a profile. */
  public static VendorFacts of(File file) {
    try {
      return of(NamedFile.text(file, LONGEST), file.getName());
    } catch (UnusableFile unusable) {
      throw new Command.Failed("the facts " + file + " " + unusable.problem(), unusable);
    }
  }

  /** Reads them from the jar that this command runs from. */
  public static VendorFacts ofThisJar() {
    var facts = OwnJar.text("/facts.json");
    return facts == null ? NONE : of(facts, "in the jar");
  }

  private static VendorFacts of(String text, String name) {
    try {
      var values = new LinkedHashMap<String, String>();
      if (!(JsoncReader.read(text) instanceof Jsonc.Obj facts)) {
        throw new ProfileException(1, "expected an object in braces");
      }
      for (var fact : facts.members().entrySet()) {
        var value = fact.getValue() instanceof Jsonc.Str typed ? Typed.text(typed.text()) : "";
        var fault = fault(fact.getKey(), value);
        if (fault != null) {
          throw fact.getValue().error("\"" + fact.getKey() + "\" " + fault);
        }
        values.put(fact.getKey(), value);
      }
      for (var key : REQUIRED) {
        if (!values.containsKey(key)) {
          throw new ProfileException(0, "\"" + key + "\" is missing: " + KEYS.get(key));
        }
      }
      return new VendorFacts(values, text);
    } catch (ProfileException unclear) {
      throw new Command.Failed("the facts " + unclear.messageIn(name), unclear);
    }
  }

  private static @Nullable String fault(String key, String value) {
    if (!KEYS.containsKey(key)) {
      return "is not a known key" + NearestKey.hint(key, KEYS.keySet());
    }
    return value.isEmpty() ? "must be a non-empty string" : ShownText.fault(value);
  }

  /** Every fact, or "not specified": a document shows its gaps. */
  Map<String, String> withGaps() {
    var all = new HashMap<String, String>();
    KEYS.keySet().forEach(key -> all.put(key, values.getOrDefault(key, "not specified")));
    return all;
  }

  public boolean isEmpty() {
    return values.isEmpty();
  }
}
