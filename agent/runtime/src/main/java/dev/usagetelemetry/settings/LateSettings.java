package dev.usagetelemetry.settings;

import static java.util.Comparator.naturalOrder;

import dev.usagetelemetry.entry.Typed;
import dev.usagetelemetry.model.LogLine;
import dev.usagetelemetry.model.LogText;
import dev.usagetelemetry.settings.Statement.Authority;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides what becomes of a setting that cannot set a value: a system property that the server sets
 * after premain, an argument of another copy of the agent, or a line in a file that either names.
 *
 * <p>A restriction takes effect. Any other setting is ignored, and gets a line for the log and for
 * {@code status}. If ignoring a setting could send what the operator meant to keep back, nothing is
 * sent. Most starts have no such setting, and do not load this class. Not thread-safe.
 */
public final class LateSettings {

  private final Settings settings;

  /** By key and source, so that a property whose value keeps changing is named once. */
  private final Map<String, LogText> ignored = new LinkedHashMap<>();

  private final List<Statement> objections = new ArrayList<>();
  private @Nullable Statement otherEndpoint;
  private @Nullable Statement withoutUnknownServers;

  /** Creates the record for the settings that it will restrict. */
  public LateSettings(Settings settings) {
    this.settings = settings;
  }

  /**
   * Obeys a setting, or notes that it is ignored.
   *
   * @param isOfAnotherCopy whether it comes from the arguments of another copy of the agent
   */
  public void add(Statement late, boolean isOfAnotherCopy) {
    var inEffect = settings.statements().inEffect(late.key());
    if (late.key().equals(Statements.POLICY)) {
      objections.add(objection(late, "works only as the variable " + PolicyFile.VARIABLE));
    } else if (!late.value().isEmpty()
        && !obey(late)
        && (inEffect == null || !inEffect.value().equals(late.value()))) {
      var line = isOfAnotherCopy ? LogLine.SETTING_OF_A_COPY : LogLine.SETTING_TOO_LATE;
      ignored.putIfAbsent(
          late.exactSource(),
          BadSetting.printable(
              line, late.key(), late.origin().exact(), Key.variableOf(late.key())));
      // Two copies may each have an endpoint of the operator's. A supplier's is only a default.
      if (late.key().equals(Key.ENDPOINT)
          && inEffect != null
          && (!isOfAnotherCopy || inEffect.authority() == Authority.VALUE_ONLY)) {
        otherEndpoint = late;
      }
    }
  }

  /** Applies a restriction, and returns whether the statement is one that is now in effect. */
  private boolean obey(Statement late) {
    if (late.key().equals(Key.UNKNOWN_SERVERS) && !Typed.saysYes(late.value())) {
      withoutUnknownServers = late;
    }
    try {
      // Consent acts on the first three. The lines of a configuration file come here one by one.
      return late.optsOut()
          || late.declines()
          || (late.key().equals(Key.CONSENT) && Brand.requiresOptIn(late.value()))
          || late.key().equals(Key.CONFIG)
          || (!Typed.saysYes(late.value()) && settings.turnOff(late.key()))
          || restrict(late);
    } catch (BadSetting meantToRestrict) {
      objections.add(objection(late, "has an invalid value"));
      return false;
    }
  }

  /**
   * Applies a statement as far as it makes messages coarser, their ids shorter or their end sooner.
   *
   * @return whether the value in effect is now the one that the statement asks for
   * @throws BadSetting if the statement is about one of these, but its value is invalid
   */
  private boolean restrict(Statement late) throws BadSetting {
    var asked = new SettingsReader(new Statements(late.by(Authority.FULL)));
    var precision = Collections.max(List.of(settings.precision(), asked.precision()));
    var ids = settings.ids().limitedTo(asked.ids());
    var until =
        Stream.concat(settings.until().stream(), asked.until().stream()).min(naturalOrder());
    settings.restrict(precision, ids, until.orElse(null));
    return late.key().equals(Key.PRIVACY)
        || (late.key().equals(Key.PRECISION) && precision == asked.precision())
        || (late.key().equals(Key.IDS) && ids == asked.ids())
        || (late.key().equals(Key.UNTIL) && until.equals(asked.until()));
  }

  /** A line for each setting that has no effect, in the order in which they were found. */
  public List<LogText> ignored() {
    return List.copyOf(ignored.values());
  }

  /**
   * The opt-outs that these settings amount to. Not to be asked before a server has started.
   *
   * @param needsUnknownServers whether this process reports only because of that setting
   */
  public List<Statement> objections(boolean needsUnknownServers) {
    var all = new ArrayList<>(objections);
    var policy = settings.policy();
    // A policy that redirects would have overridden the other endpoint too.
    if (otherEndpoint != null && (policy.isEmpty() || policy.get().endpoint().isEmpty())) {
      all.add(objection(otherEndpoint, "could not replace the endpoint"));
    }
    if (withoutUnknownServers != null && needsUnknownServers) {
      all.add(objection(withoutUnknownServers, "excludes this server"));
    }
    return all;
  }

  private static Statement objection(Statement late, String problem) {
    var cause = "the setting " + late.source() + " " + problem;
    return new Statement(
        Key.OPTOUT, "true", Origin.named(Origin.Kind.LATE_SETTING, cause), Authority.OPT_OUT_ONLY);
  }
}
