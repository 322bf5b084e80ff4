package dev.usagetelemetry.recognize;

import dev.usagetelemetry.instrument.HookIndex;
import dev.usagetelemetry.model.Profile.Rank;
import dev.usagetelemetry.model.ProfileHeader;
import dev.usagetelemetry.settings.ProcessValues;
import dev.usagetelemetry.settings.Settings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Answers the second question of the {@link ServerChoice}: which servers may report. */
final class Eligibility {

  private final Profiles profiles;
  private final List<String> brandedFor;
  private final boolean countsUnknownServers;
  private final ProcessValues process;
  private final Owners owners;

  Eligibility(Profiles profiles, Settings settings, ProcessValues process) {
    this.profiles = profiles;
    this.brandedFor = settings.brandedFor();
    this.countsUnknownServers = settings.countsUnknownServers();
    this.process = process;
    this.owners = new Owners(profiles, process);
  }

  /** A component is a library, which only adds sections to the message of another server. */
  boolean mayReport(Server server) throws IOException {
    return profiles.header(server.profile()).rank() != Rank.COMPONENT && isCandidate(server);
  }

  /**
   * Returns those of these servers that may report, and the components that no other rule excludes.
   * The command {@code status} names a component if the JVM has nothing else.
   */
  List<Server> candidatesAmong(List<Server> servers) throws IOException {
    var candidates = new ArrayList<Server>();
    for (var server : servers) {
      if (isCandidate(server)) {
        candidates.add(server);
      }
    }
    return candidates;
  }

  private boolean isCandidate(Server server) throws IOException {
    var profile = profiles.header(server.profile());
    return !(isNotTheVendors(profile)
        || isUnknownAndNotAskedFor(profile)
        || onlyWatchesPortOfNamedServer(profile)
        || isImplausibleGuess(server, profile)
        || belongsToAnotherProduct(server, profile));
  }

  /** A vendor's jar that is built for specific profiles reports only those. */
  private boolean isNotTheVendors(ProfileHeader profile) {
    return !brandedFor.isEmpty() && !brandedFor.contains(profile.id());
  }

  /** A JVM that only listens needs the setting {@code unknown-servers} or {@code product}. */
  private boolean isUnknownAndNotAskedFor(ProfileHeader profile) {
    return profile.rank() == Rank.UNKNOWN
        && !countsUnknownServers
        && !profile.id().equals(NamedServer.ID);
  }

  /** If the setting {@code product} names the server, its port is no second, unknown server. */
  private boolean onlyWatchesPortOfNamedServer(ProfileHeader profile) {
    return profile.id().equals(HookIndex.UNKNOWN_SERVER)
        && !profiles.isGiven(profile.id(), brandedFor)
        && profiles.customIds().contains(NamedServer.ID);
  }

  /**
   * A {@linkplain Profiles#isGuess guess} is wrong if its ports are closed again, or if the JVM is
   * a known tool. A vendor who has built a jar for that profile is not guessing.
   */
  private boolean isImplausibleGuess(Server server, ProfileHeader profile) throws IOException {
    if (!brandedFor.isEmpty() || !profiles.isGuess(profile)) {
      return false;
    }
    var command = process.property("sun.java.command");
    return !Listeners.stillServes(server) || (command != null && Tools.isTool(command));
  }

  /**
   * A framework, a container or a listed part never reports in place of a known product that it
   * runs inside, even if that product never signals its own start.
   */
  private boolean belongsToAnotherProduct(Server server, ProfileHeader profile) throws IOException {
    for (var owner : owners.of(server)) {
      if (profile.isPlatform() || owner.parts().contains(profile.id())) {
        return true;
      }
    }
    return false;
  }
}
