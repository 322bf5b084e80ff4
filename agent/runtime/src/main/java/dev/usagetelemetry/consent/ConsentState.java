package dev.usagetelemetry.consent;

import dev.usagetelemetry.model.Head;
import dev.usagetelemetry.model.Profile.Rank;
import dev.usagetelemetry.settings.Key;
import dev.usagetelemetry.settings.LateStatements;
import dev.usagetelemetry.settings.Origin;
import dev.usagetelemetry.settings.ProcessValues;
import dev.usagetelemetry.settings.Settings;
import dev.usagetelemetry.settings.Statement;
import dev.usagetelemetry.settings.Statement.Authority;
import dev.usagetelemetry.settings.Statements;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Everything that has been said about consent in this process so far. The agent and {@code ledger
 * send} ask here. Each question first looks at the sources that can change, and nothing is ever
 * removed: a "no" stays until the restart.
 */
public final class ConsentState {

  private final Settings settings;
  private final ProcessValues process;
  private final List<String> copies;
  private final List<Statement> said;
  private int heardCopies;

  /**
   * Begins with what the settings were read from.
   *
   * @param process with its current properties and variables
   * @param copies the arguments of each copy of the agent in this JVM, including this one; the list
   *     grows
   */
  public ConsentState(Settings settings, ProcessValues process, List<String> copies) {
    this.settings = settings;
    this.process = process;
    this.copies = copies;
    this.said = settings.said().all();
  }

  /** Whether nothing is sent until somebody opts in. */
  public synchronized boolean requiresOptIn() {
    refresh();
    return Consent.isAsked(said, settings);
  }

  /**
   * The variables that opt out of a product's messages, the disclosed one first.
   *
   * @param present as for {@link ProductVariables#covering}
   * @param known the heads of all profiles
   */
  public synchronized Set<String> optOutVariables(
      Head reporting, Set<String> present, Collection<Head> known) {
    refresh();
    var variables = new LinkedHashSet<String>();
    variables.add(Identity.of(reporting, settings).optOutVariable());
    ProductVariables.addConfigured(said, variables);
    variables.addAll(ProductVariables.covering(reporting, present, known));
    return variables;
  }

  /**
   * Whether the messages of a product may be sent now.
   *
   * @param optOuts its {@link #optOutVariables}
   * @param fields what an opt-in is about; if null, no yes to a named set of fields counts
   */
  public synchronized Consent decide(
      Head reporting, Set<String> optOuts, OptIn.@Nullable Fields fields) {
    refresh();
    var optIn = Identity.of(reporting, settings).optInVariable(reporting.id());
    var answers = new ProductVariables(optOuts, optIn).in(process);
    if (reporting.rank() == Rank.COMPONENT) {
      // For this answer alone: a component's opt-out only takes its own part out of messages.
      return decide(with(answers), reporting.id(), optIn, fields);
    }
    add(answers);
    return decide(said, reporting.id(), optIn, fields);
  }

  /**
   * Whether a message that was made elsewhere may be sent from here. What the variables of its
   * product say does not count for the next message, which may be of another one.
   *
   * @param recorded the opt-out variables where it was made, the disclosed one first
   */
  public synchronized Consent decideForRecorded(
      String profile, Collection<String> recorded, OptIn.Fields fields) {
    refresh();
    var optOuts = new LinkedHashSet<>(recorded);
    ProductVariables.addNamed(profile, optOuts);
    ProductVariables.addConfigured(said, optOuts);
    var optIn = ProductVariables.optInOf(optOuts.iterator().next(), profile);
    return decide(with(new ProductVariables(optOuts, optIn).in(process)), profile, optIn, fields);
  }

  /** Whether a component's own variables take its part out of the messages. */
  public boolean excludes(Head component) {
    return new ProductVariables(ProductVariables.of(component), "").optOut(process);
  }

  /** The settings {@code profiles} that this copy does not use. Their products' opt-outs count. */
  public synchronized List<Statement> unusedProfiles() {
    refresh();
    var unused = new ArrayList<Statement>(0);
    for (var each : said) {
      if (each.key().equals(Key.PROFILES) && each.authority() == Authority.OPT_OUT_ONLY) {
        unused.add(each);
      }
    }
    return unused;
  }

  /** What a setting names cannot be read. It may have said no, so it counts as one. */
  public synchronized void recordUnreadable(Statement setting) {
    add(List.of(setting.unreadable()));
  }

  /** A product's own switch has said no, or cannot be read. */
  public synchronized void recordOptOut(Origin setting) {
    add(List.of(new Statement(Key.OPTOUT, "true", setting, Authority.OPT_OUT_ONLY)));
  }

  private Consent decide(
      List<Statement> all, String profile, String optIn, OptIn.@Nullable Fields fields) {
    var question = Consent.isAsked(all, settings) ? OptIn.about(optIn, fields) : null;
    return Consent.decide(all, settings, profile, question, System.currentTimeMillis());
  }

  private List<Statement> with(List<Statement> more) {
    var all = new ArrayList<>(said);
    all.addAll(more);
    return all;
  }

  /** Adds what the server and other copies of the agent have said since the last time. */
  private void refresh() {
    var properties = Statements.inCurrentProperties(process);
    add(properties);
    // Usually none of them is set, and then a start loads no class for the options.
    if (!properties.isEmpty()) {
      add(LateStatements.inReplacedOptions(process));
    }
    for (; heardCopies < copies.size(); heardCopies++) {
      var arguments = copies.get(heardCopies);
      if (!arguments.equals(settings.said().arguments())) {
        add(LateStatements.inArgumentsOfCopy(arguments));
      }
      if (copies.size() > 1) {
        add(LateStatements.inJarsOfCopies());
      }
    }
  }

  private void add(List<Statement> statements) {
    for (var each : statements) {
      if (isNew(each)) {
        said.add(each);
        if (each.key().equals(Key.CONFIG) && !each.value().isEmpty()) {
          said.addAll(LateStatements.inFile(each));
        }
      }
    }
  }

  private boolean isNew(Statement statement) {
    for (var each : said) {
      if (each.repeats(statement)) {
        return false;
      }
    }
    return true;
  }
}
