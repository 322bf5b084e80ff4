package dev.usagetelemetry.profile;

import dev.usagetelemetry.model.Hook.Condition;
import dev.usagetelemetry.model.Hook.Condition.Kind;
import dev.usagetelemetry.model.Hook.Point;
import dev.usagetelemetry.model.Hook.Taken;
import java.util.Collection;
import java.util.Set;

/**
 * Parses the phrases with which a profile describes a hook: its place ({@code exit of
 * a.b.C.start(..)}), the value that it takes ({@code argument 2}), and its condition ({@code return
 * = 'true'}).
 */
public final class HookPhrase {

  private static final String EXIT = "exit of ";
  private static final String ENTRY = "entry of ";
  private static final String CONSTRUCTION = "construction of ";
  private static final String EQUALS = " = ";
  private static final String COMPLETES = "return completes";

  /**
   * The only JDK classes that a profile may hook. They show that an unknown server listens on a
   * port, and are cheap to hook, since programs seldom bind one.
   */
  private static final Set<String> LISTENERS =
      Set.of(
          "java.net.ServerSocket",
          "sun.nio.ch.ServerSocketChannelImpl",
          "sun.nio.ch.AsynchronousServerSocketChannelImpl");

  private HookPhrase() {}

  /**
   * The method and the point in it where a hook is placed.
   *
   * @param parameters the parameter part of a JVM method descriptor; empty to match every overload
   */
  record Place(Point point, String className, String method, String parameters) {}

  /**
   * Returns whether a phrase is a valid place for a hook. Some compilers generate names that Java,
   * and so a profile, does not allow.
   */
  public static boolean isPlace(String phrase) {
    try {
      place(new Jsonc.Str(1, phrase));
      return true;
    } catch (ProfileException unwritable) {
      return false;
    }
  }

  static Place place(Jsonc.Str phrase) throws ProfileException {
    var text = phrase.text();
    BuildLists.requireMade(phrase);
    var open = text.indexOf('(');
    if (open < 0 || !text.endsWith(")")) {
      throw phrase.error(
          "a hook ends with its parameter types: start(), start(java.lang.String, int), or"
              + " start(..) for any");
    }
    var types = text.substring(open + 1, text.length() - 1).strip();
    var name = text.substring(0, open);
    if (name.startsWith(CONSTRUCTION)) {
      var built = serversClass(phrase, name.substring(CONSTRUCTION.length()));
      return new Place(Point.EXIT, built, "<init>", parameters(phrase, types, built));
    }
    var point = name.startsWith(EXIT) ? Point.EXIT : Point.ENTRY;
    if (point == Point.ENTRY && !name.startsWith(ENTRY)) {
      throw phrase.error(
          "write a hook as \"exit of CLASS.METHOD(..)\", \"entry of ...\" or \"construction of"
              + " CLASS(..)\"");
    }
    var member = name.substring(point == Point.EXIT ? EXIT.length() : ENTRY.length());
    var dot = member.lastIndexOf('.');
    var owner = serversClass(phrase, member.substring(0, Math.max(dot, 0)));
    var method = identifier(phrase, member.substring(dot + 1));
    return new Place(point, owner, method, parameters(phrase, types, owner));
  }

  /** Parses {@code this}, {@code return} or {@code argument 1}, and a path of fields from there. */
  static Taken taken(Jsonc.Str phrase) throws ProfileException {
    return taken(phrase, phrase.text());
  }

  /**
   * Parses a condition: {@code argument 2 = 'STARTED'}, {@code return.ok = 'true'}, {@code this =
   * server}, {@code return completes}.
   *
   * @param captures names that an object can be compared with
   */
  static Condition condition(Jsonc.Str phrase, Collection<String> captures)
      throws ProfileException {
    var text = phrase.text();
    if (text.equals(COMPLETES)) {
      return new Condition(new Taken(Taken.RETURN), Kind.COMPLETED, "");
    }
    var equals = text.indexOf(EQUALS);
    if (equals < 0) {
      throw noCondition(phrase);
    }
    if (ShownText.unprintable(text) != null) {
      // A hook is stored as one line of the hook index, with tabs between its fields.
      throw phrase.error("a condition cannot contain tabs or line breaks");
    }
    var tested = taken(phrase, text.substring(0, equals));
    var operand = text.substring(equals + EQUALS.length());
    return operand.startsWith("'")
        ? new Condition(tested, Kind.TEXT, literal(phrase, operand))
        : new Condition(tested, Kind.CAPTURED, capture(phrase, operand, captures));
  }

  private static String literal(Jsonc.Str phrase, String quoted) throws ProfileException {
    if (quoted.length() < 2 || !quoted.endsWith("'")) {
      throw noCondition(phrase);
    }
    return quoted.substring(1, quoted.length() - 1);
  }

  private static String capture(Jsonc.Str phrase, String name, Collection<String> captures)
      throws ProfileException {
    if (!captures.contains(name)) {
      throw phrase.error("unknown capture \"" + name + "\"" + NearestKey.hint(name, captures));
    }
    return name;
  }

  private static ProfileException noCondition(Jsonc.Str phrase) {
    return phrase.error(
        "write a condition as \"argument 1 = 'text'\", \"this = NAME\" or \"return completes\"");
  }

  private static Taken taken(Jsonc.Str phrase, String text) throws ProfileException {
    var dot = text.indexOf('.');
    var argument = argument(phrase, dot < 0 ? text : text.substring(0, dot));
    return dot < 0
        ? new Taken(argument)
        : new Taken(argument, fields(phrase, text.substring(dot + 1)));
  }

  private static int argument(Jsonc.Str phrase, String text) throws ProfileException {
    if (text.equals("this")) {
      return Taken.THIS;
    }
    if (text.equals("return")) {
      return Taken.RETURN;
    }
    if (text.startsWith("argument ")) {
      try {
        var argument = Integer.parseInt(text.substring("argument ".length()));
        if (argument >= 1 && argument <= 255) {
          return argument;
        }
      } catch (NumberFormatException notOne) {
        // Fall through to the error below.
      }
    }
    throw phrase.error("expected \"this\", \"return\" or \"argument 1\"");
  }

  private static String fields(Jsonc.Str phrase, String names) throws ProfileException {
    for (var name : names.split("\\.", -1)) {
      if (!isIdentifier(name)) {
        throw phrase.error(
            "\""
                + phrase.text()
                + "\": a hook can read fields but not call methods, as in this.options.workers");
      }
    }
    return names;
  }

  private static String parameters(Jsonc.Str phrase, String types, String owner)
      throws ProfileException {
    if (types.equals("..")) {
      return "";
    }
    var descriptor = new StringBuilder("(");
    if (!types.isEmpty()) {
      for (var type : types.split(",", -1)) {
        descriptor.append(descriptor(phrase, type.strip(), owner));
      }
    }
    return descriptor.append(')').toString();
  }

  private static String descriptor(Jsonc.Str phrase, String type, String owner)
      throws ProfileException {
    if (type.endsWith("[]")) {
      return "[" + descriptor(phrase, type.substring(0, type.length() - 2), owner);
    }
    return switch (type) {
      case "boolean" -> "Z";
      case "byte" -> "B";
      case "char" -> "C";
      case "short" -> "S";
      case "int" -> "I";
      case "long" -> "J";
      case "float" -> "F";
      case "double" -> "D";
      default -> "L" + parameterClass(phrase, type, owner).replace('.', '/') + ";";
    };
  }

  /**
   * Validates the class of a parameter, where a forgotten package would silently match nothing.
   * Only an {@code owner} without a package can refer to another class without one.
   */
  private static String parameterClass(Jsonc.Str phrase, String name, String owner)
      throws ProfileException {
    if (isIdentifier(name) && (owner.contains(".") || isInJavaLang(name))) {
      throw phrase.error("\"" + name + "\" needs its package, as in java.lang.String");
    }
    return className(phrase, name);
  }

  private static boolean isInJavaLang(String name) {
    try {
      Class.forName("java.lang." + name, false, null);
      return true;
    } catch (ClassNotFoundException absent) {
      return false;
    }
  }

  /**
   * Validates the name of a hooked class. Refuses the agent's entry classes, and JDK classes other
   * than server sockets: every program runs their methods, and a hook in some of them kills the
   * JVM.
   */
  private static String serversClass(Jsonc.Str phrase, String name) throws ProfileException {
    if (JdkReaders.isJdk(name) && !LISTENERS.contains(name)) {
      throw phrase.error(name + " is a JDK class: hook a class of your server");
    }
    if (Lexer.isOfTheAgent(name)) {
      throw phrase.error(Lexer.OF_THE_AGENT);
    }
    return className(phrase, name);
  }

  private static String className(Jsonc.Str phrase, String name) throws ProfileException {
    for (var segment : name.split("\\.", -1)) {
      identifier(phrase, segment);
    }
    return name;
  }

  private static boolean isIdentifier(String name) {
    var valid =
        !name.isEmpty()
            && ShownText.unprintable(name) == null
            && Character.isJavaIdentifierStart(name.charAt(0));
    for (var i = 1; valid && i < name.length(); i++) {
      valid = Character.isJavaIdentifierPart(name.charAt(i));
    }
    return valid;
  }

  private static String identifier(Jsonc.Str phrase, String name) throws ProfileException {
    if (!isIdentifier(name)) {
      throw phrase.error("\"" + phrase.text() + "\": not the full name of a class and a method");
    }
    return name;
  }
}
