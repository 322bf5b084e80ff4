package dev.usagetelemetry.profile;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Tells from its name whether a method acts, such as {@code stop}, {@code doStop} or {@code
 * getAndIncrement}. The name decides only where nothing better does: {@code capture} reads the
 * accessor of a field whatever its name, and never calls a method that returns nothing.
 */
public final class MethodNames {

  /** Verbs that act on whatever follows. */
  private static final Set<String> ACTING =
      words(
          "abort acquire add advance amend append await bounce cancel check checkout clear compare"
              + " create decrement delete deliver destroy drain enter erase evict exec execute exit"
              + " finalize generate halt increment insert interrupt invoke kill lookup make mint modify new"
              + " obtain pop pull purge push put quiesce rebuild receive recheck register remove"
              + " rename renew replace reset resolve restart send set sleep spawn submit take terminate"
              + " throw truncate unlock update validate verify withdraw");

  /** Verbs that can be nouns: {@code startTime} and {@code commitId} are values. */
  private static final Set<String> ALSO_NOUNS =
      words(
          "apply backup close commit complete connect copy deploy disable drop enable fail finish"
              + " flush force fork go handle heartbeat join lease load lock log main mark notify open"
              + " ping poll probe process provision read refresh release reload resume rotate run"
              + " save schedule setup shutdown signal snapshot start startup step stop store trigger"
              + " use vote wait warm write");

  /** Verbs that act only upon something. */
  private static final Set<String> UPON = words("parse query with");

  /** What verbs act upon, or when: {@code processAll}, {@code stopNow}. */
  private static final Set<String> OBJECTS =
      words(
          "all any async class dead down everything gc idle it join later next now one stream up value");

  /** Verbs at the end of a name: {@code doStop}, {@code cacheEvict}. */
  private static final Set<String> AT_THE_END =
      words("acquire close drop evict finish flush reset stop");

  private static final Set<String> DESCRIBING = words("are can did get had has have is last was");

  /** {@code nextToken} uses a token up, {@code nextFireTime} and {@code nextOffset} do not. */
  private static final Set<String> POSITIONS =
      words("date delay epoch index millis offset time timestamp");

  /** What a caller has to give back. */
  private static final Set<String> OPENED =
      words("connection cursor lease permit reader session stream writer");

  private static final Pattern WORD = Pattern.compile("\\p{Lu}+(?!\\p{Ll})|\\p{Lu}?\\p{Ll}+");

  private MethodNames() {}

  /** Whether a method acts that has this name and takes so many arguments. */
  public static boolean acts(String method, int arguments) {
    if (method.contains("$")) {
      return true; // Scala compiles name_= and += to names with a dollar sign.
    }
    var words =
        WORD.matcher(method).results().map(word -> word.group().toLowerCase(Locale.ROOT)).toList();
    if (words.isEmpty()) {
      return false;
    }
    var first = words.get(0);
    var rest = words.subList(1, words.size());
    if (DESCRIBING.contains(first)) {
      return actsBehindAnd(words)
          || (first.equals("get") && !rest.isEmpty() && gets(rest, arguments));
    }
    var upon = arguments > 0 || !Collections.disjoint(OBJECTS, rest);
    // For example, log(name) finds a logger.
    var looksUp = arguments > 0 && List.of("log", "lookup", "resolve").contains(first);
    return actsBehindAnd(words)
        || words.contains("then")
        || isNext(words)
        || (!rest.isEmpty() && AT_THE_END.contains(words.get(words.size() - 1)))
        || (ACTING.contains(first) && !looksUp)
        || (ALSO_NOUNS.contains(first) && !looksUp && (upon || rest.isEmpty()))
        || (UPON.contains(first) && upon);
  }

  /** {@code getAndSet}, {@code getOrCreate}, {@code getNextId} and {@code getSession} act. */
  private static boolean gets(List<String> what, int arguments) {
    var first = what.get(0);
    var last = what.get(what.size() - 1);
    return List.of("and", "from", "if", "new", "or").contains(first)
        || (last.equals("pool") && what.contains("from"))
        || isNext(what)
        || (OPENED.contains(last) && (what.size() == 1 || first.endsWith("put")))
        || (arguments > 0 && !Collections.disjoint(OPENED, what));
  }

  /** {@code isClosedAndClose} acts, {@code isReadAndWriteEnabled} does not. */
  private static boolean actsBehindAnd(List<String> words) {
    var last = words.get(words.size() - 1);
    return words.size() > 2
        && words.get(words.size() - 2).equals("and")
        && (ACTING.contains(last) || AT_THE_END.contains(last));
  }

  /** Asking for the next one uses it up, unless the question is when or where. */
  private static boolean isNext(List<String> words) {
    var first = words.get(0);
    return (first.equals("next") || first.equals("previous"))
        && !POSITIONS.contains(words.get(words.size() - 1));
  }

  private static Set<String> words(String text) {
    return Set.of(text.split(" ", -1));
  }
}
