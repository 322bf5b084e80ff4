package dev.usagetelemetry.consent;

import dev.usagetelemetry.model.LogText;
import dev.usagetelemetry.model.Profile.Rank;
import dev.usagetelemetry.model.ProfileHeader;
import dev.usagetelemetry.settings.Key;
import dev.usagetelemetry.settings.LateSettings;
import dev.usagetelemetry.settings.LateStatements;
import dev.usagetelemetry.settings.ProcessValues;
import dev.usagetelemetry.settings.Settings;
import dev.usagetelemetry.settings.Statement;
import dev.usagetelemetry.settings.Statement.Authority;
import dev.usagetelemetry.settings.Statements;
import dev.usagetelemetry.settings.TrialMark;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Everything that has been said about consent in this process so far. The agent and {@code ledger
 * send} ask here. Each question first looks at the sources that can change, and nothing is ever
 * removed: a "no" stays until the restart. A missing answer is not kept, so it holds back only the
 * message for which the question was asked. {@link OptOutScope} decides whose "no" counts.
 */
public final class ConsentState {

  private final Settings settings;
  private final ProcessValues process;
  private final List<String> copies;
  private final Products products;
  private final OptOutScope scope;
  private final List<Statement> statements;

  /** The ids of the products whose "no" only takes them out of the messages. */
  private final Set<String> excluded = new HashSet<>();

  /** The profiles of other copies by the setting that names them, since files are read once. */
  private final Map<String, List<ProfileHeader>> ofCopies = new HashMap<>(0);

  private int copiesRead;

  /** Null until a setting has come late. */
  private @Nullable LateSettings late;

  /**
   * Begins with what the settings were read from.
   *
   * @param process with its current properties and variables
   * @param copies the arguments of each copy of the agent in this JVM, including this one; the list
   *     grows
   */
  public ConsentState(
      Settings settings, ProcessValues process, List<String> copies, Products products) {
    this.settings = settings;
    this.process = process;
    this.copies = copies;
    this.products = products;
    this.scope = new OptOutScope(products, settings.brandedFor());
    this.statements = settings.statements().all();
    statements.addAll(TrialMark.ofThisProcess());
  }

  /** Whether nothing is sent until somebody opts in. */
  public synchronized boolean requiresOptIn() {
    refresh();
    return Consent.isAsked(statements, settings);
  }

  /** A line for each setting that has come too late to have an effect. The list only grows. */
  public synchronized List<LogText> ignoredSettings() {
    refresh();
    return late == null ? List.of() : late.ignored();
  }

  /** The variables that opt out of a product's messages, the disclosed one first. */
  public synchronized Set<String> optOutVariables(ProfileHeader reporting) {
    var variables = ownVariables(reporting);
    variables.addAll(scope.variablesOfPossibleOwners(reporting));
    return variables;
  }

  /** Those of the products that are known to be here. */
  private Set<String> ownVariables(ProfileHeader reporting) {
    refresh();
    var variables = new LinkedHashSet<String>();
    variables.add(Identity.of(reporting, settings).optOutVariable());
    ProductVariables.addConfigured(statements, variables);
    variables.addAll(scope.variables(reporting, profilesOfCopies()));
    return variables;
  }

  /**
   * Whether the messages of a product may be sent now.
   *
   * @param fields what an opt-in is about; if null, no yes to a named set of fields counts
   */
  public synchronized Consent decide(ProfileHeader reporting, OptIn.@Nullable Fields fields) {
    return decide(with(listen(reporting)), reporting, fields);
  }

  /**
   * What the answers so far mean until the restart; asks no product. The disclosure comes once, so
   * it does not say that nothing is sent only because a product gave no answer: an hour later, it
   * may.
   */
  public synchronized Consent decideLasting(
      ProfileHeader reporting, OptIn.@Nullable Fields fields) {
    return decide(statements, reporting, fields);
  }

  /** Keeps what is said about a product's messages now, and returns what holds for now only. */
  private List<Statement> listen(ProfileHeader reporting) {
    var variables =
        ProductVariables.ofMessage(
            ownVariables(reporting), scope.variablesOfPossibleOwners(reporting), optIn(reporting));
    if (reporting.rank() == Rank.COMPONENT) {
      // A component's opt-out only takes its own part out of messages.
      return variables.in(process);
    }
    var forNow = new ArrayList<Statement>(0);
    keepLasting(variables.in(process), forNow);
    if (late != null) {
      add(late.objections(products.needsUnknownServers(reporting)));
    }
    // After an opt-out, no source of a configuration gets a reason to open a socket.
    if (!hasOptOut()) {
      keepLasting(scope.objections(reporting, variables), forNow);
    }
    return forNow;
  }

  private void keepLasting(List<Statement> heard, List<Statement> others) {
    for (var each : heard) {
      if (each.isLasting()) {
        add(List.of(each));
      } else {
        others.add(each);
      }
    }
  }

  private boolean hasOptOut() {
    for (var each : statements) {
      if (each.optsOut()) {
        return true;
      }
    }
    return false;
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
    optOuts.addAll(scope.variablesOfRecorded(profile));
    ProductVariables.addConfigured(statements, optOuts);
    var disclosed = optOuts.iterator().next();
    var own = new LinkedHashSet<>(List.of(disclosed));
    ProductVariables.addNamed(profile, own);
    var optIn = ProductVariables.optInOf(disclosed, profile);
    var answers = ProductVariables.ofMessage(own, optOuts, optIn).in(process);
    return decide(with(answers), profile, optIn, fields);
  }

  /** Whether a product has to stay out of the next message of the one around it. */
  public synchronized boolean excludes(ProfileHeader embedded, ProfileHeader reporting) {
    if (excluded.contains(embedded.id())) {
      return true;
    }
    var isExcluded = false;
    for (var each : scope.aboutEmbedded(embedded, reporting, process, !hasOptOut())) {
      if (each.optsOut() || each.declines()) {
        isExcluded = true;
        if (each.isLasting()) {
          excluded.add(embedded.id());
        }
      }
    }
    return isExcluded;
  }

  /**
   * The profiles of other copies. One that cannot be read may have said no, so it counts as one.
   */
  private List<ProfileHeader> profilesOfCopies() {
    var headers = new ArrayList<ProfileHeader>(0);
    for (var each : List.copyOf(statements)) {
      if (each.key().equals(Key.PROFILES) && each.authority() == Authority.OPT_OUT_ONLY) {
        var known = ofCopies.get(each.value());
        var named = known == null ? products.namedBy(each) : Optional.of(known);
        if (named.isPresent()) {
          ofCopies.put(each.value(), named.get());
          headers.addAll(named.get());
        } else {
          add(List.of(each.unreadable()));
        }
      }
    }
    return headers;
  }

  private String optIn(ProfileHeader reporting) {
    return Identity.of(reporting, settings).optInVariable(reporting.id());
  }

  private Consent decide(
      List<Statement> all, ProfileHeader reporting, OptIn.@Nullable Fields fields) {
    return decide(all, reporting.id(), optIn(reporting), fields);
  }

  private Consent decide(
      List<Statement> all, String profile, String optIn, OptIn.@Nullable Fields fields) {
    var question = Consent.isAsked(all, settings) ? OptIn.about(optIn, fields) : null;
    return Consent.decide(all, settings, profile, question, System.currentTimeMillis());
  }

  private List<Statement> with(List<Statement> more) {
    var all = new ArrayList<>(statements);
    all.addAll(more);
    return all;
  }

  /** Adds what the server and other copies of the agent have said since the last time. */
  public synchronized void refresh() {
    var properties = Statements.inCurrentProperties(process);
    addSettings(add(properties), false);
    // Usually none of them is set, and then a start loads no class for the options.
    if (!properties.isEmpty()) {
      add(LateStatements.inReplacedOptions(process));
    }
    for (; copiesRead < copies.size(); copiesRead++) {
      var arguments = copies.get(copiesRead);
      if (!arguments.equals(settings.statements().arguments())) {
        addSettings(add(LateStatements.inArgumentsOfCopy(arguments)), true);
      }
      if (copies.size() > 1) {
        add(LateStatements.inJarsOfCopies());
      }
    }
  }

  private void addSettings(List<Statement> heard, boolean isOfAnotherCopy) {
    for (var each : heard) {
      if (late == null) {
        late = new LateSettings(settings);
      }
      late.add(each, isOfAnotherCopy);
    }
  }

  /** Keeps the statements that are new, with those in a file that they name, and returns them. */
  private List<Statement> add(List<Statement> later) {
    var before = statements.size();
    for (var each : later) {
      if (isNew(each)) {
        statements.add(each);
        if (each.key().equals(Key.CONFIG) && !each.value().isEmpty()) {
          statements.addAll(LateStatements.inFile(each));
        }
      }
    }
    var added = new ArrayList<Statement>(0);
    for (var i = before; i < statements.size(); i++) {
      added.add(statements.get(i));
    }
    return added;
  }

  private boolean isNew(Statement statement) {
    for (var each : statements) {
      if (each.repeats(statement)) {
        return false;
      }
    }
    return true;
  }
}
