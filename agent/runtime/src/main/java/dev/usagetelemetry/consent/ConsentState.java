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
 * Holds all opt-outs and opt-ins seen in this process so far, for the agent and for the command
 * {@code ledger send}. The sources that can change are reread for each message, and nothing is ever
 * removed: an opt-out stays until the restart. A temporary failure to read a source is not kept, so
 * it holds back only the current message. {@link OptOutScope} decides whose opt-outs count.
 */
public final class ConsentState {

  private final Settings settings;
  private final ProcessValues process;
  private final List<String> copies;
  private final Products products;
  private final OptOutScope scope;
  private final List<Statement> statements;

  /**
   * The ids of the embedded products that have opted out. Their data is left out, but the server's
   * messages are still sent.
   */
  private final Set<String> excluded = new HashSet<>();

  /**
   * The profiles of other copies of the agent, cached by the value of the setting that names them,
   * so that their files are read once.
   */
  private final Map<String, List<ProfileHeader>> ofCopies = new HashMap<>(0);

  private int copiesRead;

  /**
   * The settings that came after premain or from another copy of the agent; null until there is
   * one.
   */
  private @Nullable LateSettings late;

  /**
   * Creates the state from the sources that the settings were read from.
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
    statements.addAll(TrialMark.ofThisProcess());
  }

  public synchronized boolean requiresOptIn() {
    refresh();
    return Consent.isOptInRequired(statements, settings);
  }

  /**
   * Returns a log line for each setting that has no effect because it came after premain or from
   * another copy of the agent. The list only grows.
   */
  public synchronized List<LogText> ignoredSettings() {
    refresh();
    return late == null ? List.of() : late.ignored();
  }

  /**
   * Returns the environment variables that opt out of a product's messages, first the one that
   * operators are told to use.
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
   * Decides whether the messages of a product may be sent now.
   *
   * @param fields the fields that would be sent; if null, an opt-in that is limited to a specific
   *     set of fields does not count
   */
  public synchronized Consent decide(ProfileHeader reporting, OptIn.@Nullable Fields fields) {
    return decide(with(readStatements(reporting)), reporting, fields);
  }

  /**
   * Decides from the stored opt-outs and opt-ins, which hold until the restart, without reading any
   * source again. This is for the announcement at the start: it is shown once, so it must not say
   * that nothing is sent just because a product's telemetry switch is unreadable for the moment.
   */
  public synchronized Consent decideLasting(
      ProfileHeader reporting, OptIn.@Nullable Fields fields) {
    return decide(statements, reporting, fields);
  }

  /**
   * Reads the current opt-outs and opt-ins for a product's messages. Stores those that hold until
   * the restart, and returns those that count for this decision only, such as for a source that is
   * unreadable right now.
   */
  private List<Statement> readStatements(ProfileHeader reporting) {
    var variables =
        ProductVariables.ofMessage(
            ownVariables(reporting), scope.variablesOfPossibleOwners(reporting), optIn(reporting));
    if (reporting.rank() == Rank.COMPONENT) {
      // The opt-out of a component (a library) removes only its own data from messages, so it is
      // not stored as an opt-out of the process.
      return variables.in(process);
    }
    var forNow = new ArrayList<Statement>(0);
    keepLasting(variables.in(process), forNow);
    if (late != null) {
      add(late.optOuts(products.needsUnknownServers(reporting)));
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
   * Decides whether a message from a ledger file, which was made elsewhere, may be sent from this
   * process. The values of its product's variables are not stored, since the next message may be of
   * another product.
   *
   * @param recorded the names of the opt-out variables where the message was made, first the one
   *     that operators were told to use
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

  /**
   * Returns whether an embedded product has opted out, and so must be left out of the reporting
   * product's next message.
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
   * Returns the headers of the profiles that other copies of the agent were given. Stores an
   * opt-out if such a profile is unreadable, since it may define an opt-out variable that is set.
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
    var question = Consent.isOptInRequired(all, settings) ? OptIn.about(optIn, fields) : null;
    return Consent.decide(all, settings, profile, question, System.currentTimeMillis());
  }

  private List<Statement> with(List<Statement> more) {
    var all = new ArrayList<>(statements);
    all.addAll(more);
    return all;
  }

  /**
   * Reads the agent's system properties and the arguments of other copies of the agent, and stores
   * the settings that are new since the last call.
   */
  public synchronized void refresh() {
    var properties = Statements.inCurrentProperties(process);
    addSettings(add(properties), false);
    // Usually none of the agent's properties is set, and then the classes that read the JVM's
    // options are not loaded.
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
   * Stores the settings that are not stored yet, and those in any configuration file that they
   * name. Returns what was added.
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
