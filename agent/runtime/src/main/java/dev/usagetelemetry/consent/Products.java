package dev.usagetelemetry.consent;

import dev.usagetelemetry.capture.ReadingFailed;
import dev.usagetelemetry.model.ProfileHeader;
import dev.usagetelemetry.settings.Statement;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The products in a process, and what they say. These are facts; {@link OptOutScope} decides what
 * follows from them. By default no product is there, as in {@code ledger send}.
 */
public interface Products {

  /** How far a product has come in this process. */
  enum Activity {
    /** Nothing shows that it works here. */
    NONE,
    /** Its code is there, but its start was not seen: it is starting, or its profile is blind. */
    AT_WORK,
    RUNNING,
    STOPPED
  }

  /** The headers of all profiles. */
  List<ProfileHeader> known();

  /**
   * The ids of the products that have an operator's profile or a loaded class, and of those that
   * the reporting one runs for.
   */
  default Set<String> around(ProfileHeader reporting) {
    return Set.of();
  }

  /**
   * The profiles that a setting of another copy of the agent names; empty if they are unreadable.
   */
  default Optional<List<ProfileHeader>> namedBy(Statement profiles) {
    return Optional.empty();
  }

  /** Whether somebody has given the agent a profile for a product. */
  default boolean hasCustomProfile(ProfileHeader product) {
    return false;
  }

  /** Whether this process reports only because of the setting {@code unknown-servers}. */
  default boolean needsUnknownServers(ProfileHeader reporting) {
    return false;
  }

  /** How far a product has come, in the process in which another one reports. */
  default Activity activityOf(ProfileHeader product, ProfileHeader reporting) {
    return Activity.NONE;
  }

  /**
   * Whether the product's own switch says no.
   *
   * @throws ReadingFailed if that is unknown
   */
  default boolean switchOptsOut(ProfileHeader product) {
    return false;
  }

  /** Whether its switch was asked while it ran, and has never answered. */
  default boolean owesAnswer(ProfileHeader product) {
    return false;
  }

  /** Whether a product brings the configuration of an application. */
  default boolean hasConfiguration(ProfileHeader product) {
    return false;
  }

  /**
   * The values that the applications of a product have for some names, each with its name.
   *
   * @param subject what the names are about: an answer about one subject is none about another
   * @throws ReadingFailed if the configuration of one of them is unknown, also if that one has gone
   *     without ever answering
   */
  default List<Map.Entry<String, String>> configured(
      ProfileHeader product, String subject, Predicate<String> isSought) {
    return List.of();
  }
}
