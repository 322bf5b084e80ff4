package dev.usagetelemetry.settings;

import dev.usagetelemetry.file.Presence;
import dev.usagetelemetry.settings.Statement.Speaker;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Everything that anybody has said about the settings of this JVM. Each place is read once, in the
 * order of precedence: the agent's arguments {@code key=value,key=value}, system properties {@code
 * usage.telemetry.KEY}, environment {@code USAGE_TELEMETRY_KEY}, the file named by {@code config},
 * a distribution's defaults, a vendor's jar.
 *
 * <p>Precedence is for values only. What an overruled file, a starting server or another copy of
 * the agent says is here too, and nothing is ever removed: a "no" stays until the restart.
 *
 * <p>In properties and environment, the agent looks up only known keys, since others may use the
 * prefix, as Kubernetes does for a service named {@code usage-telemetry}.
 */
public final class Statements {

  static final String ARGUMENTS = "the agent's arguments";
  static final String PROPERTIES = "the system properties";

  /** The settings that can say no; a server may set them long after premain. */
  private static final String[] OF_CONSENT = {Key.OPTOUT, Key.OPTIN, Key.CONSENT, Key.CONFIG};

  private final List<Statement> all = new ArrayList<>();
  private final List<BadSetting> notes = new ArrayList<>(0);
  private final String arguments;
  private int heardCopies;

  /**
   * Reads every place.
   *
   * @param defaults the file with a distribution's defaults, which need not exist
   * @throws BadSetting if one of them cannot be read or understood: it may have said no
   */
  Statements(
      @Nullable String arguments, ProcessValues process, Map<String, String> brand, File defaults)
      throws BadSetting {
    this.arguments = arguments == null ? "" : arguments;
    addOnce(inArguments(this.arguments, ARGUMENTS, Speaker.OPERATOR));
    for (String key : Key.ALL) {
      add(key, process.property(Key.propertyOf(key)), PROPERTIES, Speaker.OPERATOR);
      // Consent looks up the variables that opt out or in, under each name that they can have.
      if (!key.equals(Key.OPTOUT) && !key.equals(Key.OPTIN)) {
        add(key, process.variable(Key.variableOf(key)), "the environment", Speaker.OPERATOR);
      }
    }
    Statement config = inEffect(Key.CONFIG);
    for (Statement named : all(Key.CONFIG)) {
      if (!named.value().isEmpty()) {
        boolean isOverruled =
            named.hasEffect() && config != null && !named.value().equals(config.value());
        addFile(isOverruled ? named.by(Speaker.OVERRULED) : named);
      }
    }
    if (Presence.of(defaults) != Presence.NOT_THERE) {
      addOnce(Brand.ofDistribution(defaults));
    }
    for (Map.Entry<String, String> each : brand.entrySet()) {
      add(each.getKey(), each.getValue(), Brand.ORIGIN, Speaker.SUPPLIER);
    }
  }

  /** The value that counts; null if there is none. An empty value counts as not set. */
  @Nullable Statement inEffect(String key) {
    for (Statement each : all) {
      if (each.key().equals(key) && each.hasEffect()) {
        return each;
      }
    }
    return null;
  }

  /**
   * The same for a setting that belongs to the endpoint. A vendor's value, such as a secret key,
   * counts only for the vendor's own endpoint.
   */
  @Nullable Statement inEffectForEndpoint(String key, Map<String, String> brand) {
    Statement said = inEffect(key);
    Statement endpoint = inEffect(Key.ENDPOINT);
    return said == null
            || !said.place().equals(Brand.ORIGIN)
            || (endpoint != null && endpoint.value().equals(brand.get(Key.ENDPOINT)))
        ? said
        : null;
  }

  /** The word of a setting that takes one of a few. The first one applies if it is not set. */
  @SafeVarargs
  static <E extends Enum<E>> E oneOf(@Nullable Statement said, E... allowed) throws BadSetting {
    if (said == null) {
      return allowed[0];
    }
    StringBuilder words = new StringBuilder();
    for (int i = 0; i < allowed.length; i++) {
      if (Key.isLike(said.value(), allowed[i].name())) {
        return allowed[i];
      }
      words.append(i == 0 ? "" : i == allowed.length - 1 ? " or " : ", ");
      words.append(allowed[i].name().toLowerCase(Locale.ROOT).replace('_', '-'));
    }
    throw said.isNot(words.toString());
  }

  /** What all places say about a key. */
  public synchronized List<Statement> all(String key) {
    List<Statement> about = new ArrayList<>(0);
    for (Statement each : all) {
      if (each.key().equals(key)) {
        about.add(each);
      }
    }
    return about;
  }

  /** What an operator should correct, although the agent runs. */
  public List<BadSetting> notes() {
    return notes;
  }

  /**
   * Also hears what has been said since premain, by the server and by other copies of the agent.
   *
   * @param process with its current properties
   * @param copies the arguments of each copy, including this one
   */
  public synchronized List<Statement> now(ProcessValues process, List<String> copies) {
    boolean mayReplaceOptions = false;
    for (String key : OF_CONSENT) {
      String value = process.property(Key.propertyOf(key));
      if (value != null) {
        mayReplaceOptions = true;
        hear(key, value, PROPERTIES);
      }
    }
    // Usually none of them is set, and then a start loads no class for the options.
    if (mayReplaceOptions) {
      hearOptions(process);
    }
    for (; heardCopies < copies.size(); heardCopies++) {
      if (!copies.get(heardCopies).equals(arguments)) {
        hearCopy(copies.get(heardCopies));
      }
      if (copies.size() > 1 && Brand.anyRequiresOptIn()) {
        hear(Key.CONSENT, "opt-in", "the jar of another copy");
      }
    }
    return new ArrayList<>(all);
  }

  /** Keeps what has been heard elsewhere, and returns all. */
  public synchronized List<Statement> hear(List<Statement> said) {
    for (Statement each : said) {
      hear(each);
    }
    return new ArrayList<>(all);
  }

  private void hear(String key, String value, String place) {
    hear(new Statement(key, value, place, Speaker.BYSTANDER));
  }

  private void hear(Statement said) {
    for (Statement each : all) {
      if (each.by(said.speaker()).equals(said)) {
        return;
      }
    }
    all.add(said);
    if (said.key().equals(Key.CONFIG) && !said.value().isEmpty()) {
      try {
        addFile(said);
      } catch (BadSetting unreadable) {
        all.add(said.unreadable());
      }
    }
  }

  /** If an option is given twice, as by an image and a start script, the JVM shows the last one. */
  private void hearOptions(ProcessValues process) {
    try {
      for (String option : process.options()) {
        String[] parts = option.split("=", 2);
        for (String key : OF_CONSENT) {
          String value = parts.length > 1 ? parts[1] : "";
          if (parts[0].equals("-D".concat(Key.propertyOf(key)))
              && !value.equals(process.property(Key.propertyOf(key)))) {
            hear(key, value, "the options of the JVM");
          }
        }
      }
    } catch (LinkageError noManagement) {
      if (process.property(Key.propertyOf(Key.OPTOUT)) != null) {
        hear(Key.OPTOUT, "true", "options of the JVM that this runtime cannot show");
      }
    }
  }

  /** An operator who adds {@code optout=true} may not know of another copy in the image. */
  private void hearCopy(String given) {
    try {
      hear(inArguments(given, "the arguments of another copy", Speaker.BYSTANDER));
    } catch (BadSetting notUnderstood) {
      hear(Key.OPTOUT, "true", "arguments of a second copy that cannot be understood");
    }
  }

  private void add(String key, @Nullable String value, String place, Speaker speaker) {
    if (value != null) {
      all.add(new Statement(key, value, place, speaker));
    }
  }

  private void addFile(Statement config) throws BadSetting {
    List<Statement> said = SettingsFile.read(config, "the configuration file", Key.ALL);
    for (Statement each : said) {
      if (each.key().equals(Key.CONFIG)) {
        throw each.bad("cannot name another file");
      }
    }
    addOnce(said);
  }

  /** Adds what one place says. The last value for a key counts; what others name can say no. */
  private void addOnce(List<Statement> place) throws BadSetting {
    int before = all.size();
    for (Statement said : place) {
      for (int i = before; i < all.size(); i++) {
        Statement earlier = all.get(i);
        if (earlier.key().equals(said.key()) && earlier.speaker() != Speaker.BYSTANDER) {
          all.set(i, earlier.by(Speaker.BYSTANDER));
          if (!said.agreesWith(earlier) && Key.isAboutConsent(said.key())) {
            throw said.bad("is given twice, with different values");
          } else if (!said.agreesWith(earlier)) {
            notes.add(said.bad("replaces an earlier one in the same place"));
          }
        }
      }
      all.add(said);
    }
  }

  /** Parses {@code key=value,key=value}. Ignores empty pieces. */
  private static List<Statement> inArguments(String text, String place, Speaker speaker)
      throws BadSetting {
    List<Statement> said = new ArrayList<>(0);
    if (text.isBlank()) {
      return said;
    }
    for (String piece : text.split(",", -1)) {
      int equals = piece.indexOf('=');
      String typed = piece.substring(0, Math.max(equals, 0)).strip();
      String key = Key.named(typed, Key.ALL);
      if (equals < 0 && !piece.isBlank()) {
        throw new BadSetting(
            Key.shown(piece.strip()),
            place,
            "has no value; write key=value,key=value (a value with a comma can be set as a system"
                + " property, in the environment or in the configuration file)");
      } else if (key != null) {
        said.add(new Statement(key, piece.substring(equals + 1), place, speaker));
      } else if (!piece.isBlank()) {
        throw new BadSetting(Key.shown(typed), place, Key.unknown(typed, Key.ALL));
      }
    }
    return said;
  }
}
