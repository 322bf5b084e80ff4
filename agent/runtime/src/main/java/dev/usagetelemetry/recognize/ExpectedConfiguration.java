package dev.usagetelemetry.recognize;

import dev.usagetelemetry.classpath.ClassFileSearch;
import dev.usagetelemetry.reflect.EndedLoaders;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a message has to wait for an application's configuration, which may opt out. A
 * program can open a port long before it loads the first class of its framework
 * (contributing/decisions/0030). Only the agent's thread uses this class.
 */
public final class ExpectedConfiguration {

  /** The launchers that keep their framework's jars off the class path until they run. */
  private static final List<String> LAUNCHERS =
      List.of(
          "org.springframework.boot.loader.Launcher",
          "org.springframework.boot.loader.launch.Launcher",
          "io.quarkus.bootstrap.runner.QuarkusEntryPoint");

  private final Profiles profiles;
  private final Map<String, Server> servers;
  private final @Nullable InheritedStart inherited;

  /** Whether a framework may be on the class path; null until the search, which takes a while. */
  private @Nullable Boolean mayHaveFramework;

  public ExpectedConfiguration(
      Profiles profiles, Map<String, Server> servers, @Nullable InheritedStart inherited) {
    this.profiles = profiles;
    this.servers = servers;
    this.inherited = inherited;
  }

  /**
   * Returns whether a bare port is all that shows this server's start, that port has opened less
   * than a minute ago, and a framework may still bring a configuration.
   */
  public boolean delays(Server reporting) throws IOException {
    var followsPort = inherited != null && inherited.followsPort(reporting);
    var sincePort = reporting.nanosSinceFirstStart() + (followsPort ? ServingTime.STEADY : 0);
    var isBarePort =
        followsPort
            || Listeners.haveStarted(reporting)
            || profiles.isGuess(profiles.header(reporting.profile()));
    if (!isBarePort || sincePort >= GracePeriod.USUAL.nanos() || isCaptured()) {
      return false;
    }
    if (mayHaveFramework == null) {
      var classes = new ArrayList<>(LAUNCHERS);
      profiles.index().configurationHooks().forEach(hook -> classes.add(hook.className()));
      mayHaveFramework =
          new ClassFileSearch(classes)
              .mayFind(System.getProperty("java.class.path", ""), loaders());
    }
    return mayHaveFramework;
  }

  /**
   * Returns whether a framework has shown its configuration. One that is still starting may have
   * shown only a preliminary one, such as Spring Cloud's bootstrap context.
   */
  private boolean isCaptured() {
    for (var server : servers.values()) {
      if (server.configurationHooks().stream().anyMatch(server::hasCaptured)
          && !StartingThreads.isStarting(server, servers.values())) {
        return true;
      }
    }
    return false;
  }

  /** Returns the loader of the class path, and those that a launcher has given the program. */
  private Set<ClassLoader> loaders() {
    var loaders = new LinkedHashSet<ClassLoader>();
    loaders.add(ClassLoader.getSystemClassLoader());
    for (var server : servers.values()) {
      loaders.add(server.captured().loader());
      server.threads().forEach(thread -> loaders.add(thread.getContextClassLoader()));
    }
    loaders.removeIf(loader -> loader == null || EndedLoaders.includes(loader));
    return loaders;
  }
}
