package dev.usagetelemetry.recognize;

import dev.usagetelemetry.instrument.HookIndex;
import dev.usagetelemetry.model.Profile.Rank;
import dev.usagetelemetry.model.ProfileHeader;
import dev.usagetelemetry.schedule.Ticker;
import dev.usagetelemetry.settings.ProcessValues;
import dev.usagetelemetry.settings.Settings;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides which server reports if several profiles recognize this JVM. Of the started servers, the
 * one that contains the others reports, else the highest-ranking, else the first. A component (a
 * library) never reports, nor does a framework, a container or a part that a known product has
 * started (contributing/decisions/0020).
 *
 * <p>Parts start before their products, so the choice waits for a higher-ranking product whose
 * classes are loaded. An unknown server or a library such as Netty is only a guess, and waits
 * longer.
 */
public final class Precedence {

  /**
   * The usual wait, in nanoseconds, for an expected server to start, such as one that outranks a
   * server that has started.
   */
  static final long GRACE_PERIOD = Duration.ofSeconds(60).toNanos();

  /**
   * How long a library such as Netty waits for a higher-ranking server if no class of one is
   * loaded, in nanoseconds.
   */
  private static final long FOUNDATION_GRACE_PERIOD = Duration.ofSeconds(10).toNanos();

  /**
   * The nanoseconds for which an unknown server, or a library such as Netty, waits for a
   * higher-ranking server whose classes are loaded.
   */
  private static final long GUESS_GRACE_PERIOD = Duration.ofMinutes(10).toNanos();

  /**
   * The longest wait for a server that is still starting, since its start may never return. Half an
   * hour leaves time between the disclosure and the first message.
   */
  static final long MAX_START_TIME = Duration.ofMinutes(30).toNanos();

  private static final long THREAD_POLL_INTERVAL = Duration.ofSeconds(10).toNanos();
  private static final long POLL_INTERVAL = Duration.ofSeconds(1).toNanos();

  private final Profiles profiles;
  private final Map<String, Server> servers;
  private final List<String> brandedFor;
  private final boolean countsUnknownServers;
  private final boolean isNamedTrial;
  private final ProcessValues process;
  private final @Nullable InheritedStart inherited;
  private @Nullable Platforms platforms;
  private @Nullable ServingTime portTime;

  /**
   * Creates the rules that choose the reporting server.
   *
   * @param servers the servers by profile id; the map grows
   * @param inherited starts the products of short profiles; null if there is no such profile
   */
  public Precedence(
      Profiles profiles,
      Map<String, Server> servers,
      Settings settings,
      ProcessValues process,
      @Nullable InheritedStart inherited) {
    this.profiles = profiles;
    this.servers = servers;
    this.brandedFor = settings.brandedFor();
    this.countsUnknownServers = settings.countsUnknownServers();
    this.isNamedTrial = settings.product().isPresent() && NamedServer.isTrial(settings);
    this.inherited = inherited;
    this.process = process;
  }

  /**
   * Waits until a server that may report has started, and returns true. Returns false if a start is
   * expected but has not come a minute after this call, or up to half an hour while a thread is
   * starting a server. A start is expected once another server is serving or, in a vendor's jar,
   * once the vendor's classes are loaded.
   */
  public boolean awaitStart(Ticker ticker) throws IOException {
    var begin = ticker.nanos();
    var due = begin + GRACE_PERIOD;
    while (true) {
      awaitInheritedStart(ticker);
      if (candidate() != null) {
        return true;
      }
      var isExpected = brandedFor.isEmpty() ? isAnythingServing() : brandedAndSeen().isPresent();
      if (isExpected && ticker.nanos() >= due) {
        if (ticker.nanos() >= begin + MAX_START_TIME || !isHigherServerStarting(null)) {
          return candidate() != null;
        }
        due = ticker.nanos() + THREAD_POLL_INTERVAL;
      }
      // Each start of a server unparks this thread, so a wait without a deadline is safe.
      ticker.parkUntil(isExpected ? due : Ticker.NEVER);
    }
  }

  /**
   * Blocks while the product of a short profile is about to start with its platform or its port.
   */
  private void awaitInheritedStart(Ticker ticker) throws IOException {
    var begin = ticker.nanos();
    while (inherited != null && inherited.poll(ticker.nanos())) {
      var isSlow = ticker.nanos() >= begin + GRACE_PERIOD;
      ticker.parkUntil(ticker.nanos() + (isSlow ? THREAD_POLL_INTERVAL : POLL_INTERVAL));
    }
  }

  /**
   * Returns the server that reports for this JVM. Blocks until a server has started and no
   * higher-ranking one is expected any more. The wait normally counts from the first start, so that
   * the waits for a chain of embedded servers do not add up.
   */
  public Server choose(Ticker ticker) throws IOException {
    var waitingSince = Ticker.NEVER;
    @Nullable Server previousGuess = null;
    while (true) {
      awaitInheritedStart(ticker);
      var best = bestStartedServer();
      if (previousGuess != null && previousGuess != best) {
        // The previous choice was only an unknown server or a library such as Netty, so restart the
        // wait for higher-ranking servers.
        waitingSince = Ticker.NEVER;
      }
      previousGuess = best != null && profiles.isGuess(header(best)) ? best : null;
      if (best == null) {
        ticker.parkUntil(Ticker.NEVER);
        continue;
      }
      waitingSince = Math.min(waitingSince, ticker.nanos() - alreadyWaited(best));
      if (!awaitHigherServer(best, waitingSince, ticker)) {
        return best;
      }
    }
  }

  /**
   * Returns the started server that would report now, or null. In a labeled service without a port,
   * it first accepts the starts of frameworks that were rejected for having no port.
   */
  private @Nullable Server bestStartedServer() throws IOException {
    var best = candidate();
    if (best == null || !best.isWorker()) {
      return best;
    }
    acceptPortlessFrameworks();
    return candidate();
  }

  /**
   * Returns the nanoseconds to deduct from the wait for a higher-ranking server: a minute for a
   * service without a port, which has run that long before it is recognized, and otherwise 0.
   */
  private static long alreadyWaited(Server server) {
    return server.isWorker() ? GRACE_PERIOD : 0;
  }

  /**
   * Parks until the next check if a server that outranks {@code best} may still start.
   *
   * @param waitingSince when the wait began, in nanoseconds of the ticker
   * @return true if the choice must be made again, and false if {@code best} reports
   */
  private boolean awaitHigherServer(Server best, long waitingSince, Ticker ticker)
      throws IOException {
    var gracePeriod = gracePeriod(header(best), ticker.nanos());
    var endOfGrace = waitingSince + gracePeriod;
    if (ticker.nanos() < endOfGrace) {
      ticker.parkUntil(Math.min(endOfGrace, ticker.nanos() + POLL_INTERVAL));
      return true;
    }
    if (gracePeriod == 0) {
      return false;
    }
    if (ticker.nanos() < waitingSince + MAX_START_TIME && isHigherServerStarting(best)) {
      ticker.parkUntil(ticker.nanos() + THREAD_POLL_INTERVAL);
      return true;
    }
    // Choose again (true) if the best server has changed while the threads were inspected.
    return best != candidate();
  }

  /**
   * Accepts the start of a framework whose application has no port, so that a service without a
   * port reports as the framework that it runs in.
   */
  private void acceptPortlessFrameworks() throws IOException {
    for (var server : servers.values()) {
      if (header(server).rank() == Rank.FRAMEWORK) {
        server.acceptDeclinedStart();
      }
    }
  }

  /**
   * Returns whether a thread is busy starting a server that would report. If {@code started} is not
   * null, that server must also outrank it.
   */
  private boolean isHigherServerStarting(@Nullable Server started) throws IOException {
    for (var server : servers.values()) {
      if (header(server).rank() != Rank.COMPONENT
          && !profiles.isShort(server.profile())
          && mayReport(server)
          && (started == null || outranks(header(server), header(started)))
          && Starters.isStarting(server, servers.values())) {
        return true;
      }
    }
    return false;
  }

  private boolean isAnythingServing() throws IOException {
    for (var server : servers.values()) {
      if (server.stillServes() && header(server).rank() != Rank.COMPONENT) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the highest-ranking server that has started or, if none has, whose classes are
   * instrumented; null if there is none. Servers that may not report are ignored.
   */
  public @Nullable Server highestKnown() throws IOException {
    var started = highest(true);
    return started == null ? highest(false) : started;
  }

  /**
   * Returns the other known products that this server runs inside: their code is the JVM's main
   * class or has started the server, or their start script has set a system property.
   */
  public List<ProfileHeader> owners(Server server) throws IOException {
    var classes = new ArrayList<>(server.starters());
    classes.add(mainClass());
    var owners = new ArrayList<ProfileHeader>(1);
    for (var product : profiles.known()) {
      if (!product.id().equals(server.profile()) && isOwner(product, classes)) {
        owners.add(product);
      }
    }
    return owners;
  }

  private boolean isOwner(ProfileHeader product, List<String> classes) {
    for (var property : product.ownProperties()) {
      if (process.property(property) != null) {
        return true;
      }
    }
    for (var i = 0; i < classes.size() && !product.ownCode().isEmpty(); i++) {
      if (product.owns(classes.get(i))) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the JVM's main class from the launcher's command; an empty string for {@code java
   * -jar}, or if the command is unknown.
   */
  String mainClass() {
    var command = process.property("sun.java.command");
    if (command == null) {
      return "";
    }
    var blank = command.indexOf(' ');
    var first = blank < 0 ? command : command.substring(0, blank);
    return first.endsWith(".jar") ? "" : first.substring(first.indexOf('/') + 1);
  }

  private @Nullable Server candidate() throws IOException {
    var started = highest(true);
    return started == null || header(started).rank() == Rank.COMPONENT ? null : started;
  }

  /**
   * Returns the name of a product that this vendor's jar is built for, that may report, and whose
   * classes are loaded; empty if there is none. A short profile's classes promise no start, since
   * the vendor's tools load them too.
   */
  public Optional<String> brandedAndSeen() throws IOException {
    for (var id : brandedFor) {
      var server = servers.get(id);
      if (server != null
          && server.hasLoadedCode()
          && !profiles.isShort(id)
          && header(server).rank() != Rank.COMPONENT
          && mayReport(server)) {
        return Optional.of(header(server).product());
      }
    }
    return Optional.empty();
  }

  /**
   * Returns how many nanoseconds to wait for a server that outranks this one. An unknown server and
   * a library such as Netty wait even if no class of a higher-ranking server is loaded.
   */
  private long gracePeriod(ProfileHeader started, long now) throws IOException {
    var seen = highest(false);
    var isHigherExpected = seen != null && outranks(header(seen), started);
    if (isHigherExpected) {
      return profiles.isGuess(started) ? GUESS_GRACE_PERIOD : GRACE_PERIOD;
    } else if (!profiles.isGuess(started)) {
      // A short profile's product may load its captured class just after its container has started.
      return inherited == null || isGiven(started) ? 0 : ServingTime.STEADY;
    } else if (isNamedTrial && started.id().equals(NamedServer.ID) && hasPortStayedOpen(now)) {
      return ServingTime.STEADY;
    }
    return started.rank() == Rank.UNKNOWN ? GRACE_PERIOD : FOUNDATION_GRACE_PERIOD;
  }

  private boolean hasPortStayedOpen(long now) throws IOException {
    if (platforms == null || portTime == null) {
      platforms = new Platforms(profiles, servers);
      portTime = new ServingTime();
    }
    return portTime.check(platforms.listener(), now) >= ServingTime.STEADY;
  }

  /** Returns whether the operator or the vendor has given the agent this profile. */
  private boolean isGiven(ProfileHeader profile) {
    return brandedFor.contains(profile.id()) || profiles.customIds().contains(profile.id());
  }

  /**
   * Returns whether the first server takes precedence over the second. If their profiles do not
   * decide that, an unknown server or a library such as Netty loses to any other server.
   */
  private boolean outranks(ProfileHeader one, ProfileHeader other) throws IOException {
    if (isNamedBesideCustom(one, other) || isNamedBesideCustom(other, one)) {
      return one.rank().compareTo(other.rank()) < 0;
    } else if (isShortBesideBuiltIn(one, other) || isShortBesideBuiltIn(other, one)) {
      return profiles.isShort(one.id());
    }
    return one.outranks(other)
        || (!other.outranks(one) && profiles.isGuess(other) && !profiles.isGuess(one));
  }

  /**
   * Returns whether the first header is that of the server named by the setting {@code product},
   * and the second is not built in. The named server outranks some built-in profiles by id, but
   * must not outrank an operator's profiles with those ids.
   */
  private boolean isNamedBesideCustom(ProfileHeader named, ProfileHeader other) {
    return named.id().equals(NamedServer.ID) && profiles.customIds().contains(other.id());
  }

  /**
   * Returns whether the first profile is short, and the second is merely built in. A short profile
   * need not list the products that it embeds or is deployed in, although they start before it.
   */
  private boolean isShortBesideBuiltIn(ProfileHeader one, ProfileHeader other) {
    return profiles.isShort(one.id()) && !isGiven(other);
  }

  /** Returns whether a class is loaded which shows that this server may be about to start. */
  private boolean isSeen(Server server) {
    return profiles.isShort(server.profile()) ? server.mayBePresent() : server.isSeen();
  }

  private @Nullable Server highest(boolean onlyStarted) throws IOException {
    @Nullable Server highest = null;
    for (var server : servers.values()) {
      if ((onlyStarted ? server.hasEverStarted() : isSeen(server))
          && mayReport(server)
          && (highest == null || comesBefore(server, highest))) {
        highest = server;
      }
    }
    return highest;
  }

  private boolean comesBefore(Server one, Server other) throws IOException {
    return outranks(header(one), header(other))
        || (!outranks(header(other), header(one)) && one.startedBefore(other));
  }

  private boolean mayReport(Server server) throws IOException {
    if (!brandedFor.isEmpty() && !brandedFor.contains(server.profile())) {
      return false;
    }
    var header = header(server);
    if (header.rank() == Rank.UNKNOWN
        && !countsUnknownServers
        && !server.profile().equals(NamedServer.ID)) {
      return false;
    }
    if (isPortOfNamedServer(header)) {
      return false;
    }
    if (brandedFor.isEmpty() && profiles.isGuess(header) && !isPlausible(server)) {
      return false;
    }
    for (var owner : owners(server)) {
      if (header.isPlatform() || owner.parts().contains(server.profile())) {
        return false;
      }
    }
    return true;
  }

  /** Returns whether this profile only watches the ports of a server that the settings name. */
  private boolean isPortOfNamedServer(ProfileHeader profile) {
    return profile.id().equals(HookIndex.UNKNOWN_SERVER)
        && !isGiven(profile)
        && profiles.customIds().contains(NamedServer.ID);
  }

  private boolean isPlausible(Server guess) {
    var command = process.property("sun.java.command");
    return guess.stillServes() && (command == null || !Tools.isTool(command));
  }

  private ProfileHeader header(Server server) throws IOException {
    return profiles.header(server.profile());
  }
}
