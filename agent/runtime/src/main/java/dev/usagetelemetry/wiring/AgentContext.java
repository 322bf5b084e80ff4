package dev.usagetelemetry.wiring;

import dev.usagetelemetry.consent.Consent;
import dev.usagetelemetry.consent.ConsentState;
import dev.usagetelemetry.consent.OptIn;
import dev.usagetelemetry.debug.SwallowedErrors;
import dev.usagetelemetry.entry.AwakeAgent;
import dev.usagetelemetry.model.LogText;
import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.model.ProfileHeader;
import dev.usagetelemetry.recognize.InheritedStart;
import dev.usagetelemetry.recognize.Owners;
import dev.usagetelemetry.recognize.Profiles;
import dev.usagetelemetry.recognize.Server;
import dev.usagetelemetry.recognize.ServerChoice;
import dev.usagetelemetry.recognize.UnfollowedVersions;
import dev.usagetelemetry.settings.Brand;
import dev.usagetelemetry.settings.ProcessValues;
import dev.usagetelemetry.settings.Settings;
import java.lang.instrument.Instrumentation;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The settings, profiles and state that all servers in a JVM share. */
public final class AgentContext {

  private final Settings settings;
  private final Profiles profiles;
  private final Instrumentation instrumentation;
  private final ProcessValues process;
  private final List<String> copies;
  private final SwallowedErrors swallowed;
  private final Map<String, Server> servers = new ConcurrentHashMap<>();
  private final @Nullable InheritedStart inheritedStart;

  /**
   * The opt-outs and opt-ins. Created lazily, since a tool that only loads a server's class never
   * needs them.
   */
  private @Nullable ConsentState consent;

  private volatile boolean hasGivenWay;

  /**
   * Creates the context. {@code copies} is the growing list of the arguments of each copy of the
   * agent in this JVM.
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
    this.inheritedStart =
        profiles.index().shortProfiles().isEmpty()
            ? null
            : new InheritedStart(profiles, servers, process);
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

  /** Returns the sink for errors that the host application must not see. */
  public SwallowedErrors swallowed() {
    return swallowed;
  }

  /**
   * Returns the servers in this JVM by profile id. A server is present as soon as one of its
   * classes was instrumented.
   */
  public Map<String, Server> servers() {
    return servers;
  }

  /**
   * Notes that another copy of the agent, in a vendor's jar, reports this JVM, so that this copy
   * stays silent.
   */
  public void giveWay() {
    hasGivenWay = true;
  }

  public boolean hasGivenWay() {
    return hasGivenWay;
  }

  /**
   * Returns whether a profile is a component (a library such as a connection pool) that may add
   * sections to the server's messages. In a vendor's jar for specific products, it must be among
   * them or be a custom profile.
   */
  boolean addsSections(ProfileHeader profile) {
    return profile.rank() == Profile.Rank.COMPONENT
        && (Brand.includes(settings.brandedFor(), profile.id())
            || profiles.customIds().contains(profile.id()));
  }

  /** Returns what starts and stops the products of short profiles; null without such a profile. */
  public @Nullable InheritedStart inheritedStart() {
    return inheritedStart;
  }

  public ServerChoice choice() {
    return new ServerChoice(profiles, servers, settings, process);
  }

  Owners owners() {
    return new Owners(profiles, process);
  }

  /**
   * Returns a finder for the products in this JVM that have a version whose start the agent cannot
   * detect.
   */
  public UnfollowedVersions unfollowed() {
    return new UnfollowedVersions(
        owners(), profiles, servers, new AllLoadedClasses(instrumentation));
  }

  synchronized ConsentState consent() {
    if (consent == null) {
      consent = new ConsentState(settings, process, copies, ProductsInJvm.of(this));
    }
    return consent;
  }

  public boolean isOptedOutByCommand() {
    return copies.contains(AwakeAgent.OPT_OUT);
  }

  /** Returns a log line for each setting that has no effect. */
  public List<LogText> ignoredSettings() {
    return consent().ignoredSettings();
  }

  public Consent consentFor(ProfileHeader reporting) {
    return consent().decide(reporting, askedFields(reporting));
  }

  /**
   * Returns the consent decision for the disclosure. It uses only the stored opt-outs and opt-ins,
   * and so ignores a source that is unreadable for the moment.
   */
  Consent lastingConsentFor(ProfileHeader reporting) {
    return consent().decideLasting(reporting, askedFields(reporting));
  }

  /**
   * Returns the message fields that the operator must opt in to; null if no opt-in is required, so
   * that their classes are not loaded.
   */
  private OptIn.@Nullable Fields askedFields(ProfileHeader reporting) {
    return consent().requiresOptIn() ? ProductFields.forOptIn(this, reporting.id()) : null;
  }
}
