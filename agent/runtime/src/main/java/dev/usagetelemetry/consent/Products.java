package dev.usagetelemetry.consent;

import dev.usagetelemetry.model.ProfileHeader;
import dev.usagetelemetry.reflect.ReadingFailed;
import dev.usagetelemetry.settings.Statement;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The products in a process, with their telemetry switches and application configurations. The
 * default methods describe a process without products, such as the command {@code ledger send}.
 */
public interface Products {

  enum Activity {
    NONE,
    /**
     * The product's code is loaded, but its start was not seen: it is still starting, or its
     * profile cannot detect the start.
     */
    LOADED,
    RUNNING,
    STOPPED
  }

  List<ProfileHeader> known();

  /**
   * Returns the ids of the products in this process: those that have an operator's profile or a
   * loaded class, and those that the reporting server runs as a part of.
   */
  default Set<String> around(ProfileHeader reporting) {
    return Set.of();
  }

  /**
   * Reads the profiles that another copy of the agent was given; an empty Optional means that they
   * are unreadable.
   */
  default Optional<List<ProfileHeader>> namedBy(Statement profiles) {
    return Optional.empty();
  }

  default boolean hasCustomProfile(ProfileHeader product) {
    return false;
  }

  /**
   * Returns whether this process reports only because the setting {@code unknown-servers} is on.
   */
  default boolean needsUnknownServers(ProfileHeader reporting) {
    return false;
  }

  /** Returns whether this process has no port, and reports only because it has a service label. */
  default boolean isWorker() {
    return false;
  }

  /** Returns whether a product is unused, loaded, running or stopped in this process. */
  default Activity activityOf(ProfileHeader product, ProfileHeader reporting) {
    return Activity.NONE;
  }

  /**
   * Returns whether the product's own telemetry switch is off.
   *
   * @throws ReadingFailed if the switch cannot be read
   */
  default boolean switchOptsOut(ProfileHeader product) {
    return false;
  }

  /** Returns whether an unreadable switch counts even though its product has stopped. */
  default boolean owesAnswer(ProfileHeader product) {
    return false;
  }

  /**
   * Returns whether a product has an application configuration that can opt out, as Spring Boot
   * has.
   */
  default boolean hasConfiguration(ProfileHeader product) {
    return false;
  }

  /**
   * Returns the names and values of the matching properties in the configurations of a product's
   * applications.
   *
   * @param subject the id of the library whose opt-outs are sought, or empty for those of the whole
   *     message; each subject must be read separately
   * @throws ReadingFailed if a configuration cannot be read, or an application has gone before its
   *     configuration was ever read
   */
  default List<Map.Entry<String, String>> configured(
      ProfileHeader product, String subject, Predicate<String> isSought) {
    return List.of();
  }
}
