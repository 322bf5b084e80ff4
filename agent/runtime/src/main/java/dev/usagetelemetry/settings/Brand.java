package dev.usagetelemetry.settings;

import dev.usagetelemetry.entry.Typed;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The settings that a supplier has built in, which operators override. A vendor writes them into
 * its own copy of the agent's jar. Our jar has an empty file, since the JVM would search all its
 * modules for a missing one.
 */
public final class Brand {

  /** The file, at the root of the isolated class loader. */
  public static final String RESOURCE = "/brand.properties";

  /**
   * Not a setting: the ids of the profiles that the brand is for, separated by commas. Only present
   * if the vendor has named any.
   */
  public static final String PROFILES_OF_THE_BRAND = "profiles-of-the-brand";

  /** Not a setting: the first day without support for the release that the jar comes with. */
  public static final String SUPPORT_ENDS = "support-ends";

  private static final List<String> OF_OPERATORS =
      List.of(Key.CONFIG, Key.PROFILES, Key.LEDGER, Key.DEBUG, Key.OPTOUT, Key.OPTIN);

  private Brand() {}

  /** Reads the file; empty in a jar without a brand. */
  public static Map<String, String> read() throws BadSetting {
    try (var in = Brand.class.getResourceAsStream(RESOURCE)) {
      return in == null || in.available() == 0
          ? new HashMap<>(0)
          : SettingsFile.read(in.readAllBytes());
    } catch (IOException | BadSetting damaged) {
      throw new BadSetting("brand", Origin.of(Origin.Kind.VENDORS_JAR), "cannot be read");
    }
  }

  /** Whether a value of {@code consent} requires an opt-in; it does if it is unclear. */
  public static boolean requiresOptIn(String consent) {
    return !Typed.word(consent).isEmpty() && !TypedKeys.isLike(consent, "opt-out");
  }

  /** Whether the jar itself requires an opt-in. Its schemas say so too. */
  public static boolean asksFirst(Map<String, String> brand) {
    return requiresOptIn(brand.getOrDefault(Key.CONSENT, ""));
  }

  /** The ids of the profiles that the brand is for; empty: for all. */
  public static List<String> productsOf(Map<String, String> brand) {
    String ids = brand.getOrDefault(PROFILES_OF_THE_BRAND, "").replace(" ", "");
    return ids.isEmpty() ? List.of() : List.of(ids.split(",", -1));
  }

  /**
   * Whether a built-in component adds its sections to messages. A vendor answers for every field,
   * so a jar for named products has only those of the components that are named too.
   *
   * @param named what {@link #productsOf} gives
   */
  public static boolean includes(List<String> named, String component) {
    return named.isEmpty() || named.contains(component);
  }

  /**
   * Whether this brand is for servers that no profile knows, and so decides what a server is. Then
   * the agent has to read it in every JVM.
   */
  public static boolean namesUnknownProduct(Map<String, String> brand) {
    return (brand.containsKey(Key.PRODUCT) || brand.containsKey(Key.UNKNOWN_SERVERS))
        && productsOf(brand).isEmpty();
  }

  /**
   * Whether a supplier may set this. Suppliers set permanent facts, but not where an operator's
   * files are, and nothing that speaks for the operator or silences the agent.
   */
  public static boolean mayHold(String key, String value) {
    return Key.all().contains(key)
        && !OF_OPERATORS.contains(key)
        && !(key.equals(Key.CONSOLE) && Typed.word(value).equalsIgnoreCase("never"));
  }
}
