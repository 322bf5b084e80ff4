package dev.usagetelemetry.cli.init;

import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Converts the names of classes and members into the ids, keys, tokens and descriptions of a
 * drafted profile.
 */
final class ProfileNames {

  private static final int MAX_NAME_LENGTH = 40;

  /**
   * Matches the gap between two words in camel case, as in {@code tls|Mode} and {@code SSL|Mode}.
   * It does not split {@code HBase}.
   */
  private static final String WORD_BOUNDARY = "(?<=[a-z])(?=[A-Z])|(?<=[A-Z]{2})(?=[A-Z][a-z])";

  /** Matches the leading capital or abbreviation of a name, which becomes lowercase in a key. */
  private static final Pattern CAPITALS =
      Pattern.compile("^[A-Z]+(?=[A-Z][a-z])|^[A-Z]+(?![a-z])|^[A-Z]");

  private static final Set<String> GENERIC_CLASS_NAMES =
      Set.of("Server", "Broker", "Main", "Launcher", "Node", "Application", "Bootstrap");

  /** Parts of package names that many projects share, and that therefore name no product. */
  private static final Set<String> GENERIC_PACKAGES =
      Set.of("com", "org", "net", "io", "dev", "de", "github", "apache", "eclipse");

  private ProfileNames() {}

  /**
   * Returns whether a compiler has generated this member, as for Kotlin's data classes and Scala's
   * case classes.
   */
  static boolean isGenerated(String member) {
    return member.contains("$")
        || member.matches("(component|_)[0-9]+|product(Arity|Iterator|ElementNames)");
  }

  /**
   * Returns a profile id, such as {@code h2-database-engine} for {@code H2 Database Engine} or
   * {@code H2DatabaseEngine}.
   */
  static String id(String name) {
    var id =
        name.replaceAll(WORD_BOUNDARY, "-").toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
    var trimmed = cut(id.replaceAll("^[-0-9]+", "")).replaceAll("-+$", "");
    return trimmed.isEmpty() ? "server" : trimmed;
  }

  /**
   * Guesses a product's name from its class. That is the simple name, unless it is as generic as
   * {@code Server}. The package is used then, so {@code io.moquette.broker.Server} gives {@code
   * Moquette}.
   */
  static String product(String className) {
    var simple = className.replaceFirst(".*[.$]", "");
    if (!GENERIC_CLASS_NAMES.contains(simple)) {
      return simple;
    }
    for (var part : className.split("\\.", -1)) {
      if (!GENERIC_PACKAGES.contains(part) && !part.equals(simple)) {
        return part.substring(0, 1).toUpperCase(Locale.ROOT) + part.substring(1);
      }
    }
    return simple;
  }

  /** Returns the message key for a getter, such as {@code tlsEnabled} for {@code isTlsEnabled}. */
  static String property(String method) {
    return key(withoutPrefix(method));
  }

  /**
   * Returns a message key in lower camel case, such as {@code maxUsers} for {@code _max_Users}, or
   * {@code sslMode} for {@code SSLMode}.
   */
  static String key(String name) {
    var letters = name.replaceAll("[^A-Za-z0-9]", "").replaceFirst("^[0-9]+", "");
    return letters.isEmpty()
        ? "value"
        : cut(CAPITALS.matcher(letters).replaceFirst(run -> run.group().toLowerCase(Locale.ROOT)));
  }

  /** Returns the token for an enum constant, such as {@code ReadOnly} for {@code READ_ONLY}. */
  static String token(String constant) {
    return Pattern.compile("(?:^|-)(.)")
        .matcher(id(constant))
        .replaceAll(first -> first.group(1).toUpperCase(Locale.ROOT));
  }

  /**
   * Returns a member's name as plain words, such as {@code tls enabled} for {@code isTlsEnabled}.
   */
  static String words(String method) {
    return withoutPrefix(method).replaceAll(WORD_BOUNDARY, " ").toLowerCase(Locale.ROOT);
  }

  private static String withoutPrefix(String method) {
    return method.replaceFirst("^(is|has|get|list)(?![a-z])", "");
  }

  private static String cut(String text) {
    return text.length() > MAX_NAME_LENGTH ? text.substring(0, MAX_NAME_LENGTH) : text;
  }
}
