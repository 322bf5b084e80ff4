package dev.usagetelemetry.settings;

import dev.usagetelemetry.model.LogLine;
import dev.usagetelemetry.model.LogText;
import dev.usagetelemetry.profile.NearestKey;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes an environment variable or a system property whose name is nearly that of a setting.
 * Other programs may use the same prefix, so a name that resembles no setting is left alone.
 */
final class MisspelledSettings {

  /** Matches the variables that Kubernetes makes for each service in a pod's namespace. */
  private static final String OF_KUBERNETES = ".*_(SERVICE_HOST|SERVICE_PORT_.*|PORT|PORT_[0-9].*)";

  /** Matches the agent's and other products' opt-outs, which work in any spelling. */
  private static final String OPT_OUTS = "(usage|[^u].*)telemetry(opt(ed)?(out|in)|disabled?)";

  /** A shorter key, such as {@code ids}, becomes an unrelated word with two typos. */
  private static final int MIN_LENGTH_FOR_TWO_TYPOS = 6;

  private MisspelledSettings() {}

  /** Returns the log line for a name that is no setting; null unless it evidently means one. */
  static @Nullable LogText lineFor(String name, boolean isVariable) {
    var typed = Key.spelling(name);
    if (!name.matches("[\\w.-]{1,60}") || name.matches(OF_KUBERNETES) || typed.matches(OPT_OUTS)) {
      return null;
    }
    var keys = keysBySpelling(isVariable);
    var nearest = NearestKey.find(typed, keys.keySet());
    var key = keys.get(nearest);
    if (nearest == null
        || key == null
        || !isWithin(key.length() < MIN_LENGTH_FOR_TWO_TYPOS ? 1 : 2, typed, nearest)) {
      return null;
    }
    var meant = isVariable ? Key.variableOf(key) : Key.propertyOf(key);
    return LogLine.MISSPELLED_SETTING.with(name, meant);
  }

  private static Map<String, String> keysBySpelling(boolean isVariable) {
    var keys = new HashMap<String, String>();
    for (var key : Key.ALL) {
      keys.put(Key.spelling(Key.propertyOf(key)), key);
    }
    if (isVariable) {
      keys.put("usagetelemetrypolicy", Statements.POLICY);
      keys.put("usagetelemetrydisabled", Statements.DISABLED);
    }
    return keys;
  }

  /** A typo is a letter that is added, left out, replaced, or swapped with the next one. */
  private static boolean isWithin(int typos, String typed, String meant) {
    if (typed.isEmpty() || meant.isEmpty()) {
      return typed.length() + meant.length() <= typos;
    }
    var typedRest = typed.substring(1);
    var meantRest = meant.substring(1);
    if (typed.charAt(0) == meant.charAt(0)) {
      return isWithin(typos, typedRest, meantRest);
    }
    var isSwap = typedRest.indexOf(meant.charAt(0)) == 0 && meantRest.indexOf(typed.charAt(0)) == 0;
    return typos > 0
        && (isWithin(typos - 1, typedRest, meant)
            || isWithin(typos - 1, typed, meantRest)
            || isWithin(typos - 1, typedRest, meantRest)
            || (isSwap && isWithin(typos - 1, typed.substring(2), meant.substring(2))));
  }
}
