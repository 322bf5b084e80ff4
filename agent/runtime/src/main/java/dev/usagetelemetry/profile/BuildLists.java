package dev.usagetelemetry.profile;

/**
 * The phrases with which a profile asks a command such as {@code brand} to generate a list of
 * classes or methods from class files. The agent reads only the generated list, so it never sends
 * an unreviewed name.
 */
public final class BuildLists {

  /**
   * The prefix, in the {@code of} of a profile's {@code tally} field, that stands for a generated
   * list of all subtypes of a class.
   */
  public static final String SUBTYPES = "subtypes of ";

  /**
   * The words after {@code entry of} or {@code exit of} with which a profile counts the calls of
   * all methods that have some annotation.
   */
  public static final String METHODS = "methods with ";

  private BuildLists() {}

  static void requireMade(Jsonc.Str phrase) throws ProfileException {
    if (phrase.text().startsWith(SUBTYPES) || phrase.text().contains(" of " + METHODS)) {
      throw phrase.error(
          "this list is made from your class files: give --classpath to check, dictionary or"
              + " brand, or try it with preview -- COMMAND. A server and --diff need the jar that"
              + " brand writes");
    }
  }
}
