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
 * The facts for the privacy documents that only the vendor knows, such as who is responsible for
 * the data and when it is deleted.
 *
 * @param text the text of the vendor's {@code facts.json}, or empty without that file
 */
public record VendorFacts(Map<String, String> values, String text) {

  public static final String ENTRY = "agent/facts.json";

  /**
   * The description of each key of {@code facts.json}, in the order in which a record of processing
   * lists them.
   */
  static final Map<String, String> KEYS = keys();

  /**
   * The keys that a facts file must have, so that users know whom to ask and when their data is
   * deleted.
   */
  static final List<String> REQUIRED = List.of("controller", "contact", "purpose", "retention");

  private static final int MAX_FILE_BYTES = 64 * 1024;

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

  /** Reads the facts from a JSON file, which may have comments. */
  public static VendorFacts of(File file) {
    try {
      return of(NamedFile.text(file, MAX_FILE_BYTES), file.getName());
    } catch (UnusableFile unusable) {
      throw new Command.Failed("the facts " + file + " " + unusable.problem(), unusable);
    }
  }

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

  /**
   * Returns the vendor's answer for every key of {@code facts.json}. A missing one reads "not
   * specified", so that a document shows the gap.
   */
  Map<String, String> withGaps() {
    var all = new HashMap<String, String>();
    KEYS.keySet().forEach(key -> all.put(key, values.getOrDefault(key, "not specified")));
    return all;
  }

  public boolean isEmpty() {
    return values.isEmpty();
  }
}
