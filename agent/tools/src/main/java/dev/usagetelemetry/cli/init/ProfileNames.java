package dev.usagetelemetry.cli.init;

import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Turns names from a program into names for a profile. */
final class ProfileNames {

  private static final int LONGEST = 40;

  /** Where a word begins: {@code tls|Mode}, {@code SSL|Mode}, but {@code HBase}. */
  private static final String BEGIN = "(?<=[a-z])(?=[A-Z])|(?<=[A-Z]{2})(?=[A-Z][a-z])";

  /** The beginning of a key, which becomes lowercase: a letter, or an abbreviation. */
  private static final Pattern CAPITALS =
      Pattern.compile("^[A-Z]+(?=[A-Z][a-z])|^[A-Z]+(?![a-z])|^[A-Z]");

  private static final Set<String> ANY_SERVER =
      Set.of("Server", "Broker", "Main", "Launcher", "Node", "Application", "Bootstrap");

  /** Parts of packages that many projects share. */
  private static final Set<String> OF_MANY =
      Set.of("com", "org", "net", "io", "dev", "de", "github", "apache", "eclipse");

  private ProfileNames() {}

  /**
   * Whether a compiler has made a member, as for Kotlin's data classes and Scala's case classes.
   */
  static boolean isGenerated(String member) {
    return member.contains("$")
        || member.matches("(component|_)[0-9]+|product(Arity|Iterator|ElementNames)");
  }

  /** {@code h2-database-engine} for {@code H2 Database Engine} and for {@code H2DatabaseEngine}. */
  static String id(String name) {
    var id = name.replaceAll(BEGIN, "-").toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
    var trimmed = cut(id.replaceAll("^[-0-9]+", "")).replaceAll("-+$", "");
    return trimmed.isEmpty() ? "server" : trimmed;
  }

  /**
   * A likely name for a server, from its class: {@code BrokerService}. If many servers have a class
   * of that name, takes the package: {@code Moquette} for {@code io.moquette.broker.Server}.
   */
  static String product(String className) {
    var simple = className.replaceFirst(".*[.$]", "");
    if (!ANY_SERVER.contains(simple)) {
      return simple;
    }
    for (var part : className.split("\\.", -1)) {
      if (!OF_MANY.contains(part) && !part.equals(simple)) {
        return part.substring(0, 1).toUpperCase(Locale.ROOT) + part.substring(1);
      }
    }
    return simple;
  }

  /** {@code isTlsEnabled} as a key: {@code tlsEnabled}. */
  static String property(String method) {
    return key(withoutPrefix(method));
  }

  /**
   * {@code maxUsers} for {@code MaxUsers} and for {@code _max_Users}, {@code sslMode} for {@code
   * SSLMode}.
   */
  static String key(String name) {
    var letters = name.replaceAll("[^A-Za-z0-9]", "").replaceFirst("^[0-9]+", "");
    return letters.isEmpty()
        ? "value"
        : cut(CAPITALS.matcher(letters).replaceFirst(run -> run.group().toLowerCase(Locale.ROOT)));
  }

  /** {@code ReadOnly} for {@code READ_ONLY} and for {@code readOnly}. */
  static String token(String constant) {
    return Pattern.compile("(?:^|-)(.)")
        .matcher(id(constant))
        .replaceAll(first -> first.group(1).toUpperCase(Locale.ROOT));
  }

  /** {@code isTlsEnabled} for people: {@code tls enabled}. */
  static String words(String method) {
    return withoutPrefix(method).replaceAll(BEGIN, " ").toLowerCase(Locale.ROOT);
  }

  private static String withoutPrefix(String method) {
    return method.replaceFirst("^(is|has|get|list)(?![a-z])", "");
  }

  private static String cut(String text) {
    return text.length() > LONGEST ? text.substring(0, LONGEST) : text;
  }
}
