package dev.usagetelemetry.recognize;

import dev.usagetelemetry.model.Profile.Rank;
import dev.usagetelemetry.model.ProfileHeader;
import dev.usagetelemetry.settings.Settings;
import java.io.IOException;
import java.time.Duration;

/**
 * Answers the fourth question of the {@link ServerChoice}: how long the best started server waits
 * for a better one. Parts start before their products, so the first start is often not the last.
 */
enum GracePeriod {
  NONE(0),

  /** A short profile's product may load its captured class just after its container has started. */
  FOR_SHORT_PROFILE(5),

  /**
   * Somebody is trying the agent on a named server. This period holds only if one port stays open
   * throughout, and otherwise {@link #USUAL} does.
   */
  TRIAL(5),

  /** Many servers start a library such as Netty before they load a class that the agent knows. */
  OF_LIBRARY(10),

  USUAL(60),

  /** Hardly more than a port is known, and the classes of a better server are loaded. */
  OF_OUTRANKED_GUESS(600),

  /**
   * Extends every period but {@link #NONE} while a thread is starting a better server. That start
   * may never return, and half an hour leaves time between the disclosure and the first message.
   */
  WHILE_STARTING(1800);

  private final long nanos;

  GracePeriod(int seconds) {
    this.nanos = Duration.ofSeconds(seconds).toNanos();
  }

  long nanos() {
    return nanos;
  }

  /**
   * Returns the grace period of the best server that has started. The first row that applies
   * decides.
   *
   * @param isBetterLoaded whether a class is loaded of a server that has not started, may report,
   *     and would outrank it
   */
  static GracePeriod of(
      ProfileHeader best, boolean isBetterLoaded, Profiles profiles, Settings settings)
      throws IOException {
    if (profiles.isGuess(best)) {
      if (isBetterLoaded) {
        return OF_OUTRANKED_GUESS;
      } else if (best.id().equals(NamedServer.ID) && NamedServer.isNamedInTrial(settings)) {
        return TRIAL;
      }
      return best.rank() == Rank.UNKNOWN ? USUAL : OF_LIBRARY;
    } else if (isBetterLoaded) {
      return USUAL;
    }
    var hasShortProfile = !profiles.index().shortProfiles().isEmpty();
    var isMerelyBuiltIn = !profiles.isGiven(best.id(), settings.brandedFor());
    return hasShortProfile && isMerelyBuiltIn ? FOR_SHORT_PROFILE : NONE;
  }
}
