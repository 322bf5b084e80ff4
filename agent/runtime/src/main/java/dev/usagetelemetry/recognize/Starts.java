package dev.usagetelemetry.recognize;

import dev.usagetelemetry.model.Profile.Rank;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Answers the first question of the {@link ServerChoice}: which servers have started in this JVM,
 * and which may be about to. Its lists never have the order of a hash map, since their order breaks
 * the ties of the {@link Ranking}.
 */
final class Starts {

  private final Profiles profiles;
  private final Map<String, Server> servers;
  private final List<String> brandedFor;

  /** Creates a live view of {@code servers}, a growing map from profile ids to servers. */
  Starts(Profiles profiles, Map<String, Server> servers, List<String> brandedFor) {
    this.profiles = profiles;
    this.servers = servers;
    this.brandedFor = brandedFor;
  }

  /** Returns the server of this profile; null if none of its classes is instrumented. */
  @Nullable Server of(String profile) {
    return servers.get(profile);
  }

  /** Returns every server that has an instrumented class, ordered by profile id. */
  List<Server> all() {
    return new ArrayList<>(new TreeMap<>(servers).values());
  }

  /**
   * Returns the servers that have ever started, even if they have stopped since. They are in the
   * order of their starts, and those that started together are ordered by profile id.
   */
  List<Server> started() {
    var started = new ArrayList<Server>();
    for (var server : all()) {
      if (server.hasEverStarted()) {
        var place = started.size();
        while (place > 0 && server.startedBefore(started.get(place - 1))) {
          place--;
        }
        started.add(place, server);
      }
    }
    return started;
  }

  /** Returns the servers that have not started, but whose loaded classes show that they may. */
  List<Server> loaded() {
    var loaded = new ArrayList<Server>();
    for (var server : all()) {
      var isSeen = profiles.isShort(server.profile()) ? server.mayBePresent() : server.isSeen();
      if (isSeen && !server.hasEverStarted() && !willNotStart(server)) {
        loaded.add(server);
      }
    }
    return loaded;
  }

  /**
   * Returns whether a built-in server that has not started has signaled its stop. Its start has
   * then failed, or its classes belong to another product, as GlassFish's do in Payara Server. A
   * vendor's product is still awaited, since some programs call their stop method before a start.
   */
  private boolean willNotStart(Server server) {
    return server.hasSignaledStop() && !profiles.isGiven(server.profile(), brandedFor);
  }

  /**
   * Returns whether a thread is busy starting this server. The classes of a short profile never
   * show that, since such a profile has no start of its own.
   */
  boolean isUnderWay(Server server) {
    return !profiles.isShort(server.profile())
        && StartingThreads.isStarting(server, servers.values());
  }

  /** Returns whether any server serves, even one that may not report. A component is no server. */
  boolean isAnythingServing() throws IOException {
    for (var server : servers.values()) {
      if (Listeners.stillServes(server) && rank(server) != Rank.COMPONENT) {
        return true;
      }
    }
    return false;
  }

  /**
   * Counts a framework as started although its application has no port, so that a labeled service
   * without a port reports as the framework that it runs in.
   */
  void acceptPortlessFrameworks() throws IOException {
    for (var server : servers.values()) {
      if (rank(server) == Rank.FRAMEWORK) {
        server.acceptDeclinedStart();
      }
    }
  }

  private Rank rank(Server server) throws IOException {
    return profiles.header(server.profile()).rank();
  }
}
