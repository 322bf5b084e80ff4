package dev.usagetelemetry.profile;

/**
 * The words with which a profile asks a build for a list. Only a build has the class files, so the
 * agent reads the list that was made, and never a name that nobody has seen.
 */
public final class BuildLists {

  /** Begins the {@code of} of a tally by class. */
  public static final String SUBTYPES = "subtypes of ";

  /** Follows {@code entry of} or {@code exit of} in the {@code on} of a counter. */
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
