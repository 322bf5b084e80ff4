package dev.usagetelemetry.recognize;

import dev.usagetelemetry.settings.ProcessValues;
import dev.usagetelemetry.settings.Settings;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Says which server would report for this JVM at this moment. It asks four questions, each of its
 * own class:
 *
 * <ol>
 *   <li>What has started? {@link Starts}
 *   <li>Who may report? {@link Eligibility}
 *   <li>Who outranks whom? {@link Ranking}
 *   <li>How long may something better take? {@link GracePeriod}
 * </ol>
 *
 * <p>None of them has a clock or blocks. {@link ChoiceWaiter} does the waiting.
 */
public final class ServerChoice {

  private final Profiles profiles;
  private final Settings settings;
  private final Starts starts;
  private final Eligibility eligibility;

  /** Creates the choice among {@code servers}, a growing map from profile ids to servers. */
  public ServerChoice(
      Profiles profiles, Map<String, Server> servers, Settings settings, ProcessValues process) {
    this.profiles = profiles;
    this.settings = settings;
    this.starts = new Starts(profiles, servers, settings.brandedFor());
    this.eligibility = new Eligibility(profiles, settings, process);
  }

  private Ranking ranking() {
    return new Ranking(profiles, settings.brandedFor());
  }

  /** Returns the best candidate, or null. Most starts have one, and need not load the ranking. */
  private @Nullable Server bestOf(List<Server> servers) throws IOException {
    var candidates = eligibility.candidatesAmong(servers);
    if (candidates.size() > 1) {
      return ranking().best(candidates);
    }
    return candidates.isEmpty() ? null : candidates.get(0);
  }

  /** Returns the best of the started servers that may report; null if there is none. */
  @Nullable Server best() throws IOException {
    var best = bestOf(starts.started());
    return best != null && eligibility.mayReport(best) ? best : null;
  }

  /**
   * Returns {@link #best}. If that is a labeled service without a port, the frameworks that were
   * waiting for a port first count as started.
   */
  @Nullable Server bestWithPortlessFrameworks() throws IOException {
    var best = best();
    if (best == null || !best.isWorker()) {
      return best;
    }
    starts.acceptPortlessFrameworks();
    return best();
  }

  /**
   * Returns the server that {@code status} names before the choice is made: the best that has
   * started, or else the best whose classes are loaded. It can be a component, or null.
   */
  public @Nullable Server bestKnown() throws IOException {
    // In the other order, a server that starts between the two lists would be in neither.
    var loaded = starts.loaded();
    var started = bestOf(starts.started());
    return started != null ? started : bestOf(loaded);
  }

  /** Returns the product of a short profile whose own capture has fired while nothing serves. */
  public Optional<String> productWithoutPort() throws IOException {
    for (var server : starts.all()) {
      if (server.isPresent() && !server.hasEverStarted() && !starts.isAnythingServing()) {
        return Optional.of(profiles.header(server.profile()).product());
      }
    }
    return Optional.empty();
  }

  GracePeriod gracePeriodOf(Server best) throws IOException {
    var isBetterLoaded = false;
    for (var loaded : eligibility.candidatesAmong(starts.loaded())) {
      isBetterLoaded |= ranking().outranks(loaded, best);
    }
    return GracePeriod.of(profiles.header(best.profile()), isBetterLoaded, profiles, settings);
  }

  /**
   * Returns whether a thread is starting a server that may report, and that outranks {@code best}
   * unless that is null.
   */
  boolean isBetterStarting(@Nullable Server best) throws IOException {
    for (var server : starts.all()) {
      if (eligibility.mayReport(server)
          && (best == null || ranking().outranks(server, best))
          && starts.isUnderWay(server)) {
        return true;
      }
    }
    return false;
  }

  boolean isGuess(Server server) throws IOException {
    return profiles.isGuess(profiles.header(server.profile()));
  }

  /**
   * Returns whether a server that may report should start soon: something else serves or, in a
   * vendor's jar, the vendor's classes are loaded.
   */
  boolean isStartExpected() throws IOException {
    return settings.brandedFor().isEmpty()
        ? starts.isAnythingServing()
        : loadedProductOfVendor().isPresent();
  }

  /**
   * Returns the name of a product that this vendor's jar is built for, that may report, and whose
   * classes are loaded. A short profile's classes promise no start, since the vendor's tools load
   * them too.
   */
  public Optional<String> loadedProductOfVendor() throws IOException {
    for (var id : settings.brandedFor()) {
      var server = starts.of(id);
      if (server != null
          && server.hasLoadedCode()
          && !profiles.isShort(id)
          && eligibility.mayReport(server)) {
        return Optional.of(profiles.header(id).product());
      }
    }
    return Optional.empty();
  }
}
