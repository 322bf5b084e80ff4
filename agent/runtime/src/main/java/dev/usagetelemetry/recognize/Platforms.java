package dev.usagetelemetry.recognize;

import dev.usagetelemetry.instrument.HookIndex;
import dev.usagetelemetry.model.Profile.Rank;
import dev.usagetelemetry.model.ProfileHeader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Shows what a product could run on in this JVM: a platform, which is a known framework or
 * container, or else a bare port. Only the constructor reads the profiles, so that the server's
 * threads can call the methods.
 */
final class Platforms {

  private final Map<String, Server> servers;
  private final Map<String, ProfileHeader> platforms = new LinkedHashMap<>();

  /** The ids of the profiles that only show an open port: the JDK's sockets first, then Netty. */
  private final List<String> listeners = new ArrayList<>(List.of(HookIndex.UNKNOWN_SERVER));

  Platforms(Profiles profiles, Map<String, Server> servers) throws IOException {
    this.servers = servers;
    for (var header : profiles.known()) {
      if (header.isPlatform() && profiles.isGuess(header)) {
        listeners.add(header.id());
      } else if (header.isPlatform()) {
        platforms.put(header.id(), header);
      }
    }
  }

  static boolean serves(Server server) {
    return server.isRunning() && Listeners.stillServes(server);
  }

  /** Returns a server that shows an open port; null if no port is open. */
  @Nullable Server listener() {
    for (var id : listeners) {
      var server = servers.get(id);
      if (server != null && serves(server)) {
        return server;
      }
    }
    return null;
  }

  /** Returns the serving platform that contains the others, else the first; null if none serves. */
  @Nullable Server highest() {
    @Nullable Server highest = null;
    for (var server : loaded()) {
      if (serves(server)
          && (highest == null
              || outranks(server, highest)
              || (!outranks(highest, server) && server.startedBefore(highest)))) {
        highest = server;
      }
    }
    return highest;
  }

  boolean outranks(Server one, Server other) {
    return header(one).outranks(header(other));
  }

  /** Returns whether a thread is starting a platform that outranks this one, or any for null. */
  boolean isStartingAbove(@Nullable Server platform) {
    for (var server : loaded()) {
      if ((platform == null || outranks(server, platform))
          && StartingThreads.isStarting(server, servers.values())) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether the class is loaded with which a platform would start for the first time. */
  boolean isAnyExpected() {
    for (var server : loaded()) {
      if (!server.hasEverStarted() && server.awaitsStart()) {
        return true;
      }
    }
    return false;
  }

  /** Counts a framework as started whose application is running without the framework's server. */
  void acceptDeclinedStarts() {
    for (var server : loaded()) {
      if (header(server).rank() == Rank.FRAMEWORK) {
        server.acceptDeclinedStart();
      }
    }
  }

  private List<Server> loaded() {
    var loaded = new ArrayList<Server>();
    for (var id : platforms.keySet()) {
      var server = servers.get(id);
      if (server != null) {
        loaded.add(server);
      }
    }
    return loaded;
  }

  private ProfileHeader header(Server platform) {
    return Objects.requireNonNull(platforms.get(platform.profile()));
  }
}
