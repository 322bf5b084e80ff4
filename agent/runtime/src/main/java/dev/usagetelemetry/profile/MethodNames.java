package dev.usagetelemetry.profile;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Guesses from its name whether a method has side effects, as {@code stop}, {@code extensionStart}
 * and {@code getAndIncrement} have.
 */
public final class MethodNames {

  /**
   * Verbs that indicate a side effect as the first word of a method's name, and usually as a later
   * word too.
   */
  private static final Set<String> ACTION_VERBS =
      words(
          "abort acquire add advance amend append await bounce cancel check checkout clear compare"
              + " create decrement delete deliver destroy drain enter erase evict exec execute exit"
              + " finalize generate halt increment insert interrupt invoke kill lookup make mint modify new"
              + " obtain pop pull purge push put quiesce rebuild receive recheck register remove"
              + " rename renew replace reset resolve restart send set sleep spawn submit take terminate"
              + " throw truncate unlock update validate verify withdraw");

  /**
   * Verbs that can also be nouns: {@code start} has a side effect, but {@code startTime} and {@code
   * commitId} are values.
   */
  private static final Set<String> VERBS_OR_NOUNS =
      words(
          "activate apply backup cleanup close commit compact complete connect copy deactivate"
              + " deploy deregister disable disconnect drop enable expire fail finish flush force"
              + " fork go handle heartbeat init initialize install invalidate join launch lease load"
              + " lock log main mark notify open pause ping poll probe process provision publish read"
              + " rebalance reboot reconnect refresh release reload resume rollback rotate run save"
              + " schedule setup shutdown signal snapshot start startup step stop store subscribe"
              + " suspend trigger undeploy uninstall unload unregister unsubscribe use vote wait warm"
              + " wipe write");

  /**
   * Verbs that indicate a side effect as the first word of a method's name, but only if the method
   * has an argument or the name has a word such as {@code all} or {@code next}.
   */
  private static final Set<String> VERBS_NEEDING_AN_OBJECT = words("parse query with");

  /**
   * Words that show the preceding word to be a verb, as in {@code processAll} and {@code stopNow}.
   */
  private static final Set<String> OBJECTS =
      words(
          "all any async class dead down everything gc idle it join later next now one stream up value");

  /**
   * Verbs that indicate a side effect as the last word of a method's name, as in {@code autoFlush},
   * unless the name begins like a getter.
   */
  private static final Set<String> FINAL_ACTION_VERBS =
      words("acquire close drop evict finish flush reset stop");

  private static final Set<String> GETTER_PREFIXES =
      words("are can did get had has have is last was");

  /**
   * First words of a method's name after which a verb usually indicates no side effect: {@code
   * currentRun}, {@code shouldRestart}.
   */
  private static final Set<String> NOUN_PREFIXES =
      words(
          "active allow allows auto average current default dry expected find first latest max min"
              + " needs newest num oldest pending requires should supports total");

  /**
   * Last words of a method's name that usually turn a preceding verb into a noun: {@code
   * topicDeleteCount}.
   */
  private static final Set<String> NOUN_SUFFIXES =
      words(
          "allowed bytes config count counter date delay disable disabled duration enable enabled"
              + " epoch errors factor failures handler id interval latency limit listener manager"
              + " metrics millis mode ms nanos offset pending period policy queue rate ratio required"
              + " seconds service size state stats status strategy threads threshold time timeout"
              + " timestamp total type version");

  /**
   * Verbs that count as nouns after another word if the method has no arguments: {@code keySet()},
   * {@code topologySnapshot()}.
   */
  private static final Set<String> NOUNS_AFTER_A_WORD =
      words(
          "backup check commit complete copy handle heartbeat join lease load lock log lookup main"
              + " mark new open probe process read release schedule set setup signal snapshot step"
              + " store trigger use vote wait write");

  /**
   * Verbs that are nouns even if the method has an argument, which selects the thing: {@code
   * partitionLog(name)}.
   */
  private static final Set<String> NOUNS_WITH_AN_ARGUMENT =
      words("log lookup main resolve snapshot step store");

  /** First words that make the next word a verb, even if it could be a noun: {@code doCommit}. */
  private static final Set<String> VERB_PREFIXES = words("do force maybe try");

  /**
   * In a method's name, a verb after one of these words usually names an event and no side effect:
   * {@code timeToRestart}.
   */
  private static final Set<String> PREPOSITIONS =
      words("after at before for in of on per since to until");

  /**
   * Last words that make a {@code next...} method a plain getter: {@code nextToken} uses a token
   * up, but {@code nextFireTime} and {@code nextOffset} do not.
   */
  private static final Set<String> POSITIONS =
      words("date delay epoch index millis offset time timestamp");

  /**
   * Nouns for resources that a caller has to close or give back, so that a getter such as {@code
   * getConnection} may have side effects.
   */
  private static final Set<String> RESOURCES =
      words("connection cursor lease permit reader session stream writer");

  private static final Pattern WORD = Pattern.compile("\\p{Lu}+(?!\\p{Ll})|\\p{Lu}?\\p{Ll}+");

  private MethodNames() {}

  public static boolean hasSideEffects(String method, int arguments) {
    if (method.contains("$")) {
      return true; // Scala compiles setters and += to names with a dollar sign.
    }
    var words = new ArrayList<String>();
    for (var word = WORD.matcher(method); word.find(); ) {
      words.add(word.group().toLowerCase(Locale.ROOT));
    }
    if (words.isEmpty()) {
      return false;
    }
    var first = words.get(0);
    var rest = words.subList(1, words.size());
    if (GETTER_PREFIXES.contains(first)) {
      return hasVerbAfter("and", words)
          || (first.equals("get") && hasVerbAfter("or", words))
          || (first.equals("get") && !rest.isEmpty() && isGetterWithSideEffects(rest, arguments));
    }
    var hasObject = arguments > 0 || !Collections.disjoint(OBJECTS, rest);
    // With an argument, these verbs only look something up and have no side effect: log(name) finds
    // a logger.
    var looksUp = arguments > 0 && List.of("log", "lookup", "resolve").contains(first);
    return hasVerbAfter("and", words)
        || hasVerbAfter("or", words)
        || hasLaterVerb(words, arguments)
        || words.contains("then")
        || isNext(words)
        || (!rest.isEmpty() && FINAL_ACTION_VERBS.contains(words.get(words.size() - 1)))
        || (ACTION_VERBS.contains(first) && !looksUp)
        || (VERBS_OR_NOUNS.contains(first) && !looksUp && (hasObject || rest.isEmpty()))
        || (VERBS_NEEDING_AN_OBJECT.contains(first) && hasObject);
  }

  /**
   * Returns whether the words after {@code get} indicate a side effect, as in {@code getAndSet},
   * {@code getOrCreate}, {@code getNextId} and {@code getSession}.
   */
  private static boolean isGetterWithSideEffects(List<String> what, int arguments) {
    var first = what.get(0);
    var last = what.get(what.size() - 1);
    return List.of("and", "from", "if", "new", "or").contains(first)
        || (last.equals("pool") && what.contains("from"))
        || isNext(what)
        || (RESOURCES.contains(last) && (what.size() == 1 || first.endsWith("put")))
        || (arguments > 0 && !Collections.disjoint(RESOURCES, what));
  }

  /**
   * Returns whether a verb with side effects follows the conjunction in a method's name, as in
   * {@code findOrCreate}, but not in {@code isReadAndWriteEnabled}.
   */
  private static boolean hasVerbAfter(String conjunction, List<String> words) {
    for (var i = 2; i < words.size(); i++) {
      var word = words.get(i);
      if (words.get(i - 1).equals(conjunction)
          && (ACTION_VERBS.contains(word) || FINAL_ACTION_VERBS.contains(word))
          && (i == words.size() - 1 || !(isMeasure(words) || NOUNS_AFTER_A_WORD.contains(word)))) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether a word after the first in a method's name is a verb that indicates a side
   * effect, as in {@code cacheClearAll}.
   */
  private static boolean hasLaterVerb(List<String> words, int arguments) {
    var first = words.get(0);
    for (var i = 1; i < words.size() && !NOUN_PREFIXES.contains(first); i++) {
      var word = words.get(i);
      if (!ACTION_VERBS.contains(word) && !VERBS_OR_NOUNS.contains(word)) {
        continue;
      }
      if (VERB_PREFIXES.contains(first) && (i == 1 || words.get(i - 1).equals("to"))) {
        return true;
      }
      var isEvent = i > 1 && PREPOSITIONS.contains(words.get(i - 1));
      if (!isEvent
          && (arguments > 0 ? isVerbWithArgument(words, i) : isVerbWithoutArgument(words, i))) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether a later verb in the name of a method with arguments indicates a side effect: it
   * does in {@code poolSetSize(3)}, but not in {@code nodeStartTime(id)}.
   */
  private static boolean isVerbWithArgument(List<String> words, int verb) {
    var word = words.get(verb);
    return !NOUNS_WITH_AN_ARGUMENT.contains(word)
        && (ACTION_VERBS.contains(word) || verb == words.size() - 1 || !isMeasure(words));
  }

  /**
   * Returns whether a later verb in the name of a method without arguments indicates a side effect:
   * it does in {@code brokerStart()} and {@code queuePurgeMessages()}, but not in {@code
   * commitLogDirs()}.
   */
  private static boolean isVerbWithoutArgument(List<String> words, int verb) {
    var word = words.get(verb);
    return !NOUNS_AFTER_A_WORD.contains(word)
        && !isMeasure(words)
        && (ACTION_VERBS.contains(word)
            || OBJECTS.containsAll(words.subList(verb + 1, words.size())));
  }

  private static boolean isMeasure(List<String> words) {
    return NOUN_SUFFIXES.contains(words.get(words.size() - 1)) || words.contains("per");
  }

  /**
   * Returns whether a method's name suggests that it advances an iterator: it begins with next or
   * previous, and does not end in a word for a time or a position.
   */
  private static boolean isNext(List<String> words) {
    var first = words.get(0);
    return (first.equals("next") || first.equals("previous"))
        && !POSITIONS.contains(words.get(words.size() - 1));
  }

  private static Set<String> words(String text) {
    return Set.of(text.split(" ", -1));
  }
}
