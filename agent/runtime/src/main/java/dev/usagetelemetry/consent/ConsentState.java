package dev.usagetelemetry.consent;

import dev.usagetelemetry.model.LogText;
import dev.usagetelemetry.model.Policy;
import dev.usagetelemetry.model.Profile.Rank;
import dev.usagetelemetry.model.ProfileHeader;
import dev.usagetelemetry.settings.BadSetting;
import dev.usagetelemetry.settings.EmptyEndpoint;
import dev.usagetelemetry.settings.Key;
import dev.usagetelemetry.settings.LateSettings;
import dev.usagetelemetry.settings.LateStatements;
import dev.usagetelemetry.settings.MisplacedSettings;
import dev.usagetelemetry.settings.Origin;
import dev.usagetelemetry.settings.PolicyFile;
import dev.usagetelemetry.settings.PreviewMark;
import dev.usagetelemetry.settings.ProcessValues;
import dev.usagetelemetry.settings.Settings;
import dev.usagetelemetry.settings.Statement;
import dev.usagetelemetry.settings.Statement.Authority;
import dev.usagetelemetry.settings.Statements;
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
 * Holds all opt-outs and opt-ins seen in this process. Sources that can change are reread for each
 * message, and an opt-out stays until the restart. A temporary failure to read a source holds back
 * only the current message.
 */
public final class ConsentState {

  private final Settings settings;
  private final ProcessValues process;
  private final List<String> copies;
  private final Products products;
  private final OptOutScope scope;
  private final List<Statement> statements;

  /** The ids of the embedded products whose data is left out of messages, because of an opt-out. */
  private final Set<String> excluded = new HashSet<>();

  /**
   * The profiles of other copies of the agent, cached by the value of their setting {@code
   * profiles}.
   */
  private final Map<String, List<ProfileHeader>> ofCopies = new HashMap<>(0);

  private int copiesRead;

  /** The organization's policy as it was last read; null if there is none. */
  private @Nullable Policy currentPolicy;

  /** The opt-out that is assumed as long as the policy is unreadable or invalid. */
  private @Nullable Statement unreadablePolicy;

  private @Nullable LateSettings late;

  /**
   * Creates the state.
   *
   * @param process the current system properties and environment variables
   * @param copies the arguments of each copy of the agent in this JVM, including this copy; the
   *     list grows
   */
  public ConsentState(
      Settings settings, ProcessValues process, List<String> copies, Products products) {
    this.settings = settings;
    this.process = process;
    this.copies = copies;
    this.products = products;
    this.scope = new OptOutScope(products, settings.brandedFor());
    this.statements = settings.statements().all();
    statements.addAll(PreviewMark.ofThisProcess());
  }

  public synchronized boolean requiresOptIn() {
    refresh();
    readPolicy();
    return Consent.isOptInRequired(statements, settings.policy().orElse(null))
        || Consent.isOptInRequired(statements, currentPolicy);
  }

  /** Returns whether the policy has {@code mode=off}, or has had it since the start. */
  public synchronized boolean isSwitchedOff() {
    readPolicy();
    return currentPolicy != null && currentPolicy.isOff();
  }

  /**
   * Reads the policy again, unless it has switched the agent off, which lasts until the restart.
   */
  private void readPolicy() {
    try {
      if (currentPolicy == null || !currentPolicy.isOff()) {
        currentPolicy = PolicyFile.current(process).orElse(null);
        unreadablePolicy = null;
      }
    } catch (BadSetting unusable) {
      var what = "the policy (" + unusable.messageWithoutPath() + ")";
      var origin = Origin.named(Origin.Kind.UNREADABLE_SOURCE, what);
      unreadablePolicy = new Statement(Key.OPTOUT, "true", origin, Authority.OPT_OUT_ONLY);
    }
  }

  /**
   * Returns a log line for each setting that was ignored because it is misspelled, or came after
   * premain, from another copy of the agent or from an application's configuration.
   */
  public synchronized List<LogText> ignoredSettings() {
    refresh();
    var lines = new ArrayList<>(settings.statements().misspelled(process));
    if (late != null) {
      lines.addAll(late.ignored());
    }
    if (!scope.ignoredNames().isEmpty()) {
      lines.addAll(MisplacedSettings.linesFor(scope.ignoredNames(), process));
    }
    return lines;
  }

  /**
   * Returns the environment variables that opt out of a product's messages, first the one that
   * operators are told to use. Global ones such as {@code DO_NOT_TRACK} are not added.
   */
  public synchronized Set<String> optOutVariables(ProfileHeader reporting) {
    var variables = ownVariables(reporting);
    variables.addAll(scope.variablesOfPossibleOwners(reporting));
    return variables;
  }

  /**
   * Returns the opt-out variables of the reporting product, of the other products known to be in
   * this process, and those that the settings name.
   */
  private Set<String> ownVariables(ProfileHeader reporting) {
    refresh();
    var variables = new LinkedHashSet<String>();
    variables.add(Identity.of(reporting, settings).optOutVariable());
    ProductVariables.addConfigured(statements, variables);
    variables.addAll(scope.variables(reporting, profilesOfCopies()));
    return variables;
  }

  /**
   * Decides whether a product's messages may be sent now.
   *
   * @param fields the fields that would be sent; if null, an opt-in that is limited to a set of
   *     fields does not count
   */
  public synchronized Consent decide(ProfileHeader reporting, OptIn.@Nullable Fields fields) {
    return decideNow(with(readStatements(reporting)), reporting.id(), optIn(reporting), fields);
  }

  /**
   * Decides from the stored opt-outs and opt-ins and the policy of the start alone, without reading
   * any source again. This is for the announcement at the start, which is shown once and so must
   * not depend on a source that is unreadable for the moment.
   */
  public synchronized Consent decideLasting(
      ProfileHeader reporting, OptIn.@Nullable Fields fields) {
    return decide(
        statements, settings.policy().orElse(null), reporting.id(), optIn(reporting), fields);
  }

  /**
   * Reads the current opt-outs and opt-ins, and returns those that count for this decision only,
   * such as for a source that is unreadable right now. The others are stored until the restart.
   */
  private List<Statement> readStatements(ProfileHeader reporting) {
    var variables =
        ProductVariables.ofMessage(
            ownVariables(reporting), scope.variablesOfPossibleOwners(reporting), optIn(reporting));
    if (reporting.rank() == Rank.COMPONENT) {
      // Do not store a library's opt-out as an opt-out of the process: it removes only that
      // library's data.
      return variables.in(process);
    }
    var forNow = new ArrayList<Statement>(0);
    keepLasting(variables.in(process), forNow);
    if (late != null) {
      add(late.optOuts(products.needsUnknownServers(reporting)));
    }
    if (settings.usesDefaultEndpoint()) {
      add(EmptyEndpoint.optOuts(statements, process));
    }
    // After an opt-out, do not read the applications' configurations: a configuration source might
    // open a socket.
    if (!hasOptOut()) {
      keepLasting(scope.optOuts(reporting, variables), forNow);
    }
    return forNow;
  }

  private void keepLasting(List<Statement> incoming, List<Statement> others) {
    for (var each : incoming) {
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
   * Decides whether a message from a ledger file may be sent from this process. The values of its
   * product's variables are not stored, since the next message may be of another product.
   *
   * @param recorded the names of the opt-out variables in the ledger entry, first the one that
   *     operators were told to use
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
    return decideNow(with(answers), profile, optIn, fields);
  }

  /**
   * Returns whether an embedded product's data must be left out of the next message, because
   * somebody has opted out of it or its telemetry switch is unreadable.
   */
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
   * Returns the profiles that other copies of the agent were given. Stores an opt-out if one is
   * unreadable, since it may define an opt-out variable that is set.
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

  /** Decides under both the policy of the start and the current policy. */
  private Consent decideNow(
      List<Statement> all, String profile, String optIn, OptIn.@Nullable Fields fields) {
    readPolicy();
    if (unreadablePolicy != null) {
      all.add(unreadablePolicy);
    }
    var consent =
        Consent.ofBoth(
            decide(all, settings.policy().orElse(null), profile, optIn, fields),
            decide(all, currentPolicy, profile, optIn, fields));
    var granted = consent.asGranted();
    return granted != null && products.isWorker() && !granted.allowsLabel()
        ? new Consent.PolicyChanged()
        : consent;
  }

  private Consent decide(
      List<Statement> all,
      @Nullable Policy policy,
      String profile,
      String optIn,
      OptIn.@Nullable Fields fields) {
    var question = Consent.isOptInRequired(all, policy) ? OptIn.about(optIn, fields) : null;
    return Consent.decide(all, settings, policy, profile, question, System.currentTimeMillis());
  }

  private List<Statement> with(List<Statement> more) {
    var all = new ArrayList<>(statements);
    all.addAll(more);
    return all;
  }

  /** Stores any new settings from the system properties and from other copies of the agent. */
  public synchronized void refresh() {
    var properties = Statements.inCurrentProperties(process);
    addSettings(add(properties), false);
    // Read the JVM's options only if one of the agent's system properties is set, since that loads
    // several classes.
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

  private void addSettings(List<Statement> incoming, boolean isOfAnotherCopy) {
    for (var each : incoming) {
      if (late == null) {
        late = new LateSettings(settings);
      }
      late.add(each, isOfAnotherCopy);
    }
  }

  /**
   * Stores and returns the settings that are not stored yet, including those in any configuration
   * file that they name.
   */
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
