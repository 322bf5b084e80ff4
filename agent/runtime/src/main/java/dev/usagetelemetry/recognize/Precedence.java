package dev.usagetelemetry.recognize;

import dev.usagetelemetry.model.Profile.Rank;
import dev.usagetelemetry.model.ProfileHeader;
import dev.usagetelemetry.schedule.Ticker;
import dev.usagetelemetry.settings.ProcessValues;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides which server reports for this JVM. Several profiles may recognize one JVM, such as a
 * product and the container in it. Of those that have started, the one that contains the others
 * reports, else the one with the highest rank, else the one that started first. A component alone
 * never reports. Neither does a framework, a container or a part that a known product has started,
 * even if that product never reports from this process (docs/decisions/0020).
 *
 * <p>Parts start before the products that contain them. So if a class of a higher product has been
 * woven but that product has not started yet, it gets a minute after the part's start. Nothing is
 * disclosed in that time.
 */
public final class Precedence {

  private static final long PATIENCE = Duration.ofSeconds(60).toNanos();
  private static final long PATIENCE_OF_THE_UNKNOWN = Duration.ofMinutes(10).toNanos();
  private static final long LOOK_AGAIN = Duration.ofSeconds(1).toNanos();

  private final Profiles profiles;
  private final Map<String, Server> servers;
  private final List<String> brandedFor;
  private final ProcessValues process;

  /**
   * Chooses among these servers.
   *
   * @param servers by the id of their profile; the map grows
   * @param brandedFor ids of the profiles that a vendor's jar is for; empty: for all
   */
  public Precedence(
      Profiles profiles,
      Map<String, Server> servers,
      List<String> brandedFor,
      ProcessValues process) {
    this.profiles = profiles;
    this.servers = servers;
    this.brandedFor = brandedFor;
    this.process = process;
  }

  /**
   * Waits until a server has started that can report, or the product of a vendor's jar is overdue.
   *
   * @return the name of that product, if its classes are there but its start was not seen in a
   *     minute
   */
  public Optional<String> awaitStart(Ticker ticker) throws IOException {
    var due = ticker.nanos() + PATIENCE;
    while (candidate() == null) {
      var expected = brandedAndSeen();
      if (expected != null && ticker.nanos() >= due) {
        return Optional.of(expected);
      }
      // Every further start of a server unparks this thread.
      ticker.parkUntil(expected == null ? Ticker.NEVER : due);
    }
    return Optional.empty();
  }

  /** Waits for the highest server that can be expected. */
  public Server choose(Ticker ticker) throws IOException {
    var begin = Ticker.NEVER;
    while (true) {
      var started = candidate();
      if (started == null) {
        ticker.parkUntil(Ticker.NEVER);
        continue;
      }
      begin = Math.min(begin, ticker.nanos());
      var end = begin + timeout(header(started));
      if (ticker.nanos() >= end) {
        return started;
      }
      ticker.parkUntil(Math.min(end, ticker.nanos() + LOOK_AGAIN));
    }
  }

  /** The highest known server, started or not; null if there is none. */
  public @Nullable Server highestKnown() throws IOException {
    var started = highest(true);
    return started == null ? highest(false) : started;
  }

  /**
   * The known products that a server runs for: their code is the JVM's main class or has started
   * the server, or their start script has set a property.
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

  /** The launcher's command begins with a class, with {@code MODULE/CLASS}, or with a jar. */
  private String mainClass() {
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

  /** The product of a vendor's jar whose classes are there; null without such a product. */
  private @Nullable String brandedAndSeen() throws IOException {
    for (var id : brandedFor) {
      var server = servers.get(id);
      if (server != null && mayReport(server)) {
        return header(server).product();
      }
    }
    return null;
  }

  /**
   * How long to wait for a higher server. A server that only the settings name must always run for
   * a minute, and waits longer if a known server may still start.
   */
  private long timeout(ProfileHeader started) throws IOException {
    var seen = highest(false);
    var isHigherExpected = seen != null && header(seen).outranks(started);
    if (started.rank() == Rank.UNKNOWN) {
      return isHigherExpected ? PATIENCE_OF_THE_UNKNOWN : PATIENCE;
    }
    return isHigherExpected ? PATIENCE : 0;
  }

  private @Nullable Server highest(boolean onlyStarted) throws IOException {
    @Nullable Server highest = null;
    for (var server : servers.values()) {
      if ((onlyStarted ? server.hasEverStarted() : server.isSeen())
          && mayReport(server)
          && (highest == null || comesBefore(server, highest))) {
        highest = server;
      }
    }
    return highest;
  }

  private boolean comesBefore(Server one, Server other) throws IOException {
    return header(one).outranks(header(other))
        || (!header(other).outranks(header(one)) && one.startedBefore(other));
  }

  private boolean mayReport(Server server) throws IOException {
    if (!brandedFor.isEmpty() && !brandedFor.contains(server.profile())) {
      return false;
    }
    for (var owner : owners(server)) {
      if (header(server).isPlatform() || owner.parts().contains(server.profile())) {
        return false;
      }
    }
    return true;
  }

  private ProfileHeader header(Server server) throws IOException {
    return profiles.header(server.profile());
  }
}
