package dev.usagetelemetry.settings;

import dev.usagetelemetry.entry.Typed;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The default settings that a vendor has built into its own copy of the agent's jar, which
 * operators can override. The plain jar has an empty file, since the JVM would search all its
 * modules for a missing resource.
 */
public final class Brand {

  /** The resource with the vendor's settings, at the root of the isolated class loader. */
  public static final String RESOURCE = "/brand.properties";

  /**
   * The key under which a vendor's jar lists the ids of the profiles that it is branded for,
   * separated by commas. Absent if it is for all profiles.
   */
  public static final String PROFILES_OF_THE_BRAND = "profiles-of-the-brand";

  /**
   * The key under which a vendor's jar states the first day without support for its product's
   * release.
   */
  public static final String SUPPORT_ENDS = "support-ends";

  private static final List<String> OPERATOR_ONLY_KEYS =
      List.of(Key.CONFIG, Key.PROFILES, Key.LEDGER, Key.DEBUG, Key.OPTOUT, Key.OPTIN);

  private Brand() {}

  /** Reads the vendor's settings from the jar; empty in a plain jar. */
  public static Map<String, String> read() throws BadSetting {
    try (var in = Brand.class.getResourceAsStream(RESOURCE)) {
      return in == null || in.available() == 0
          ? new HashMap<>(0)
          : SettingsFile.read(in.readAllBytes());
    } catch (IOException | BadSetting damaged) {
      throw new BadSetting("brand", Origin.of(Origin.Kind.VENDORS_JAR), "cannot be read");
    }
  }

  /** Parses the vendor's settings of another jar. */
  public static Map<String, String> parse(String text) throws BadSetting {
    return SettingsFile.read(text.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Returns whether a value of the setting {@code consent} requires an opt-in. Every value does,
   * except a blank one and a spelling of {@code opt-out}.
   */
  public static boolean requiresOptIn(String consent) {
    return !Typed.word(consent).isEmpty() && !TypedKeys.isLike(consent, "opt-out");
  }

  /** Returns whether the vendor has built the jar to require an opt-in before anything is sent. */
  public static boolean asksFirst(Map<String, String> brand) {
    return requiresOptIn(brand.getOrDefault(Key.CONSENT, ""));
  }

  /** Returns the ids of the profiles that the jar is branded for; empty means all. */
  public static List<String> productsOf(Map<String, String> brand) {
    String ids = brand.getOrDefault(PROFILES_OF_THE_BRAND, "").replace(" ", "");
    return ids.isEmpty() ? List.of() : List.of(ids.split(",", -1));
  }

  /**
   * Returns whether a built-in library profile may add its sections to messages. If a vendor's jar
   * names profiles, it must be among them, since the vendor is responsible for every field.
   *
   * @param named the result of {@link #productsOf}; empty for all profiles
   */
  public static boolean includes(List<String> named, String component) {
    return named.isEmpty() || named.contains(component);
  }

  /**
   * Returns whether a vendor's built-in settings have {@code product} or {@code unknown-servers}
   * and name no profiles. They can then make any JVM count as a server, so the agent has to read
   * them in every JVM.
   */
  public static boolean namesUnknownProduct(Map<String, String> brand) {
    return (brand.containsKey(Key.PRODUCT) || brand.containsKey(Key.UNKNOWN_SERVERS))
        && productsOf(brand).isEmpty();
  }

  /**
   * Returns whether a vendor or a distribution may supply this setting. They may not set unknown
   * keys, the paths of an operator's files, {@code optout}, {@code optin} or {@code console=never}.
   */
  public static boolean mayHold(String key, String value) {
    return Key.all().contains(key)
        && !OPERATOR_ONLY_KEYS.contains(key)
        && !(key.equals(Key.CONSOLE) && Typed.word(value).equalsIgnoreCase("never"));
  }
}
