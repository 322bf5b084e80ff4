package dev.usagetelemetry.expression;

import dev.usagetelemetry.capture.CapturedObjects;
import dev.usagetelemetry.model.Profile;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** What a {@link Readings} reads for, which decides what it withholds. */
public sealed interface Purpose {

  /** A value that is neither sent nor decides about consent, such as the server's logger. */
  Purpose INTERNAL = Fixed.INTERNAL;

  /**
   * The product's own switch, which overlooks no element or bean that it cannot read. It reads
   * files as they are now, since an opt-out counts whenever it is written.
   */
  Purpose SWITCH = Fixed.SWITCH;

  /** The purposes that need no parameters. */
  enum Fixed implements Purpose {
    INTERNAL,
    SWITCH
  }

  /**
   * The fields of a message, which must describe the server that runs now.
   *
   * @param deployments a view of each deployment that counts
   * @param skipsEndedWars whether fields skip the objects of wars that have ended
   * @param whyOnlyGrows says, by its name, why a set keeps objects that the server has removed
   * @param marksDistributors whether the version gets the suffix {@code +build} in a distributor's
   *     or a development build
   */
  record Message(
      Profile profile,
      List<CapturedObjects> deployments,
      boolean skipsEndedWars,
      Function<String, Optional<String>> whyOnlyGrows,
      boolean marksDistributors)
      implements Purpose {}
}
