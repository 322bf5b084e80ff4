package dev.usagetelemetry.wiring;

import dev.usagetelemetry.consent.Consent;
import dev.usagetelemetry.consent.ConsentState;
import dev.usagetelemetry.debug.SwallowedErrors;
import dev.usagetelemetry.model.Head;
import dev.usagetelemetry.recognize.Precedence;
import dev.usagetelemetry.recognize.Profiles;
import dev.usagetelemetry.recognize.Server;
import dev.usagetelemetry.settings.BadSetting;
import dev.usagetelemetry.settings.ProcessValues;
import dev.usagetelemetry.settings.Settings;
import dev.usagetelemetry.settings.SettingsReader;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The parts of the agent that exist once in a JVM. It decides nothing itself, but tells {@link
 * ConsentState} which products are there: the package {@code consent} cannot see the servers.
 */
public final class AgentContext {

  private final Settings settings;
  private final Profiles profiles;
  private final Instrumentation instrumentation;
  private final ProcessValues process;
  private final List<String> copies;
  private final SwallowedErrors swallowed;
  private final Map<String, Server> servers = new ConcurrentHashMap<>();

  /** Created when it is first asked: a tool that only loads a server's class never asks. */
  private @Nullable ConsentState consent;

  /** Created for the first product that has a switch of its own. */
  private @Nullable ProductSwitches switches;

  /**
   * Creates the context, with no server yet.
   *
   * @param process its current properties and variables
   * @param copies the arguments of each copy of the agent in this JVM; the list grows
   */
  public AgentContext(
      Settings settings,
      Profiles profiles,
      Instrumentation instrumentation,
      ProcessValues process,
      List<String> copies,
      SwallowedErrors swallowed) {
    this.settings = settings;
    this.profiles = profiles;
    this.instrumentation = instrumentation;
    this.process = process;
    this.copies = copies;
    this.swallowed = swallowed;
  }

  public Settings settings() {
    return settings;
  }

  public Profiles profiles() {
    return profiles;
  }

  public Instrumentation instrumentation() {
    return instrumentation;
  }

  /** Receives errors that the host must not see. */
  public SwallowedErrors swallowed() {
    return swallowed;
  }

  /** By the id of their profile; present as soon as one of their classes was woven. */
  public Map<String, Server> servers() {
    return servers;
  }

  /** Decides which of the servers reports for this JVM. */
  public Precedence precedence() {
    return new Precedence(profiles, servers, settings.brandedFor(), process);
  }

  synchronized ConsentState consent() {
    if (consent == null) {
      consent = new ConsentState(settings, process, copies);
    }
    return consent;
  }

  synchronized ProductSwitches switches() {
    if (switches == null) {
      switches = new ProductSwitches(this);
    }
    return switches;
  }

  /** Whether the messages of a product may be sent now. */
  public Consent consentFor(Head reporting) {
    consultSwitches(reporting);
    // Only an opt-in loads the classes for the fields.
    var fields = consent().requiresOptIn() ? ProductFields.forOptIn(this, reporting.id()) : null;
    return consent().decide(reporting, optOutVariables(reporting), fields);
  }

  /** A server that does not run has no settings to read, and sends nothing. */
  private void consultSwitches(Head reporting) {
    try {
      for (var head : profiles.known()) {
        var server = servers.get(head.id());
        if (head.optOutSetting().isPresent() && server != null && server.isRunning()) {
          switches().consult(server, reporting);
        }
      }
    } catch (IOException theJarIsGone) {
      throw new IllegalStateException("the profiles cannot be read", theJarIsGone);
    }
  }

  /**
   * The variables that opt out, the disclosed one first. These products are present: all that were
   * recognized in this JVM, those that the reporting one runs for, those of an operator's profiles,
   * here and for other copies of the agent, and those that a vendor's jar is for.
   */
  Set<String> optOutVariables(Head reporting) {
    try {
      var known = new ArrayList<>(profiles.known());
      var present = new LinkedHashSet<>(settings.brandedFor());
      present.addAll(profiles.customIds());
      present.addAll(servers.keySet());
      var server = servers.get(reporting.id());
      for (var owner : server == null ? List.<Head>of() : precedence().owners(server)) {
        present.add(owner.id());
      }
      for (var head : headsOfCopies()) {
        known.add(head);
        present.add(head.id());
      }
      return consent().optOutVariables(reporting, present, known);
    } catch (IOException theJarIsGone) {
      throw new IllegalStateException("the profiles cannot be read", theJarIsGone);
    }
  }

  private List<Head> headsOfCopies() {
    var heads = new ArrayList<Head>(0);
    for (var given : consent().unusedProfiles()) {
      try {
        var ofCopy = Profiles.read(SettingsReader.files(given));
        for (var id : ofCopy.customIds()) {
          heads.add(ofCopy.head(id));
        }
      } catch (BadSetting | IOException unreadable) {
        consent().recordUnreadable(given);
      }
    }
    return heads;
  }
}
