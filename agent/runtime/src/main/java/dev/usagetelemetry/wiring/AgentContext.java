package dev.usagetelemetry.wiring;

import dev.usagetelemetry.capture.Readings;
import dev.usagetelemetry.consent.Consent;
import dev.usagetelemetry.consent.Identity;
import dev.usagetelemetry.consent.OptIn;
import dev.usagetelemetry.consent.ProductVariables;
import dev.usagetelemetry.debug.SwallowedErrors;
import dev.usagetelemetry.instrument.Modules;
import dev.usagetelemetry.model.Head;
import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.recognize.NamedServer;
import dev.usagetelemetry.recognize.Precedence;
import dev.usagetelemetry.recognize.Profiles;
import dev.usagetelemetry.recognize.Server;
import dev.usagetelemetry.report.Detail;
import dev.usagetelemetry.report.FieldSet;
import dev.usagetelemetry.report.Reporter;
import dev.usagetelemetry.report.Reporter.Inside;
import dev.usagetelemetry.schedule.Ticker;
import dev.usagetelemetry.settings.BadSetting;
import dev.usagetelemetry.settings.Key;
import dev.usagetelemetry.settings.ProcessValues;
import dev.usagetelemetry.settings.Settings;
import dev.usagetelemetry.settings.SettingsReader;
import dev.usagetelemetry.settings.Statement;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.time.Clock;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * What the agent knows in this JVM: the settings, the profiles, the servers that were seen, and
 * access to the JVM itself.
 *
 * @param servers by the id of their profile; present as soon as one of their classes was woven
 * @param swallowed receives errors that the host must not see
 * @param process its current properties and variables
 * @param copies the arguments of each copy of the agent in this JVM; the list grows
 */
public record AgentContext(
    Settings settings,
    Profiles profiles,
    Instrumentation instrumentation,
    Map<String, Server> servers,
    ProcessValues process,
    List<String> copies,
    SwallowedErrors swallowed) {

  /** Decides which of the servers reports for this JVM. */
  public Precedence precedence(Ticker ticker) {
    return new Precedence(profiles, servers, settings.brandedFor(), ticker);
  }

  /** Makes the messages of one of the servers. */
  public Reporter reporter(Server server) throws IOException {
    var profile = profiles.get(server.profile());
    return new Reporter(
        profile,
        () -> readings(server, profile),
        () -> inside(server),
        server::uptimeNanos,
        Clock.systemUTC(),
        new Detail(
            settings.precision(),
            settings.ids(),
            settings.rotation().orElse(""),
            settings.hasReceipt()),
        swallowed);
  }

  /**
   * All fields that a product may send under these settings; none if somebody has overwritten the
   * jar.
   *
   * @param id of its profile
   */
  FieldSet fields(String id) {
    try {
      var of = profiles.get(id);
      return FieldSet.of(of, profiles.components(), settings.precision(), settings.ids());
    } catch (IOException theJarIsGone) {
      return new FieldSet(Map.of());
    }
  }

  /** Whether messages may be sent now, after all that anybody has said about it. */
  public Consent consentFor(Head reporting) {
    var optIn = Identity.of(reporting, settings).optInVariable(reporting.id());
    var variables = new ProductVariables(optOutVariables(reporting), optIn);
    var heard = variables.in(process);
    var said = settings.said().now(process, copies);
    if (reporting.rank() == Profile.Rank.COMPONENT) {
      said.addAll(heard); // For this answer alone: it takes its own part out of later messages.
    } else {
      said = settings.said().hear(heard);
    }
    return Consent.decide(
        said,
        settings,
        reporting.id(),
        Consent.isAsked(said, settings) ? Asked.question(optIn, this, reporting.id()) : null,
        System.currentTimeMillis());
  }

  /**
   * The variables that opt out, the disclosed one first. Those of these products count: the
   * reporting one, all that were recognized in this JVM, those of an operator's profiles, here and
   * for other copies of the agent, and those that a vendor's jar is for. An opt-out of a component
   * only removes its own part.
   */
  Set<String> optOutVariables(Head reporting) {
    var said = settings.said().now(process, copies);
    var variables = new LinkedHashSet<String>();
    variables.add(Identity.of(reporting, settings).optOutVariable());
    ProductVariables.addConfigured(said, variables);
    variables.addAll(ProductVariables.of(reporting));
    var others = new LinkedHashSet<>(settings.brandedFor());
    others.addAll(profiles.customIds());
    others.addAll(servers.keySet());
    others.remove(reporting.id());
    for (var id : others) {
      add(id, variables);
    }
    for (var each : said) {
      if (each.key().equals(Key.PROFILES) && each.speaker() == Statement.Speaker.BYSTANDER) {
        addOfCopy(each, variables);
      }
    }
    return variables;
  }

  private void addOfCopy(Statement given, Set<String> variables) {
    try {
      var ofCopy = Profiles.read(SettingsReader.files(given));
      for (var id : ofCopy.customIds()) {
        add(ofCopy.head(id), variables);
      }
    } catch (BadSetting | IOException unreadable) {
      settings.said().hear(List.of(given.unreadable()));
    }
  }

  private void add(String id, Set<String> variables) {
    try {
      add(profiles.head(id), variables);
    } catch (IOException gone) {
      ProductVariables.addNamed(id, variables);
    }
  }

  /** The names of a {@link NamedServer} are in the settings. */
  private static void add(Head head, Set<String> variables) {
    if (head.rank() != Profile.Rank.COMPONENT && !head.id().equals(NamedServer.ID)) {
      variables.addAll(ProductVariables.of(head));
    }
  }

  /** What an operator should correct, although the agent runs. */
  List<String> notes() throws IOException {
    var notes = new ArrayList<>(profiles.notes());
    for (var note : settings.said().notes()) {
      notes.add(String.valueOf(note.getMessage()));
    }
    if (settings.policy().isPresent()) {
      var endpoint = settings.endpoint();
      if (endpoint.isPresent() && !settings.policy().get().allows(endpoint.get())) {
        notes.add("the policy lists other endpoints than " + endpoint.get());
      }
      for (var section : settings.policy().get().sections()) {
        if (!hasSection(section)) {
          notes.add("the policy lists the section \"" + section + "\", which no product has");
        }
      }
    }
    return notes;
  }

  /** Reads every profile if there is none, which only a policy with a mistake costs. */
  private boolean hasSection(String name) throws IOException {
    for (var id : profiles.ids()) {
      for (var field : fields(id).fields().keySet()) {
        if (field.split("\\.", 2)[0].equalsIgnoreCase(name)) {
          return true;
        }
      }
    }
    return false;
  }

  /** The fields that somebody is asked about. If the jar is gone, nobody can name them any more. */
  private record Asked(AgentContext context, String profile) implements OptIn.Fields {
    static OptIn question(String variable, AgentContext context, String profile) {
      return new OptIn(variable, new Asked(context, profile));
    }

    @Override
    public String name() {
      return context.fields(profile).name();
    }

    @Override
    public Set<String> coveredBy(String earlier) {
      var fields = context.fields(profile);
      return FieldSet.find(earlier, context.profiles().history())
          .or(() -> fields.before(earlier))
          .map(fields::coveredBy)
          .orElse(Set.of());
    }
  }

  /** Fresh readings for one report. */
  Readings readings(Server server, Profile profile) {
    return new Readings(
        profile.lets(),
        server.captured(),
        type -> Modules.open(instrumentation, type),
        new InstrumentedClasses(instrumentation));
  }

  /**
   * The other products that run in this JVM, in the same order for each message. Leaves out
   * components that somebody has opted out of, and profiles that cannot be read any more.
   */
  private List<Inside> inside(Server reporting) {
    var inside = new ArrayList<Inside>();
    for (var server : new TreeMap<>(servers).values()) {
      if (server != reporting && server.isRunning() && !server.profile().equals(NamedServer.ID)) {
        try {
          var profile = profiles.get(server.profile());
          if (profile.rank() != Profile.Rank.COMPONENT || !isOptedOut(profile.head())) {
            inside.add(new Inside(profile, readings(server, profile)));
          }
        } catch (IOException gone) {
          // Somebody has replaced the jar while we run.
        }
      }
    }
    return inside;
  }

  private boolean isOptedOut(Head component) {
    return new ProductVariables(ProductVariables.of(component), "").optOut(process);
  }
}
