package dev.usagetelemetry.report;

import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.model.VersionText;
import dev.usagetelemetry.version.PlacedVersion;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Makes values less exact, so that many servers send the same values (contributing/decisions/0011).
 *
 * <ul>
 *   <li>Numbers are rounded down to 0, 1, 2, 5, 10, 20 and so on, or to -1, -2, -5, -10.
 *   <li>Processors, memory and disk are rounded down to a power of four, and capped at 16
 *       processors, 16 GiB and 64 GiB.
 *   <li>Uptime is rounded down to the hour, and the counting period to the nearest hour.
 *   <li>A version keeps its first three numbers. If it is no release, it gets {@code +build}: a fix
 *       in 3.8.0 may be missing in 3.8.0-RC1. The build tag and tallies of versions get no suffix,
 *       since they are not matched against advisories.
 * </ul>
 */
final class Coarse implements MessagePart.Visitor<Optional<? extends MessagePart>> {

  private static final long GIB = 1L << 30;

  private static final Map<String, Long> MAX_VALUES =
      Map.of(
          CommonField.ENVIRONMENT + "coreCount",
          16L,
          CommonField.ENVIRONMENT + "totalMemory",
          16 * GIB,
          CommonField.ENVIRONMENT + "totalDiskSpace",
          64 * GIB);

  private static final long TICKS_PER_HOUR = Duration.ofHours(1).toNanos() / 100;

  private static final Pattern DOTTED =
      Pattern.compile("(?:[a-z]{1,12}-)?v?([0-9]{1,9}(?:\\.[0-9]{1,9}){1,2})(?![0-9]).*");

  private static final Pattern RELEASE = Pattern.compile("[1-9][0-9]{2,3}");

  private final String key;

  private Coarse(String key) {
    this.key = key;
  }

  /**
   * Returns a field's value with numbers rounded and versions shortened, or null to leave the field
   * out, as when the server's version is only a commit id.
   */
  static @Nullable MessagePart of(String key, MessagePart part) {
    return part.accept(new Coarse(key)).orElse(null);
  }

  @Override
  public Optional<? extends MessagePart> whole(Value.Whole part) {
    return Optional.of(
        new Value.Whole(
            part.value() < 0 ? roundDownNegative(part.value()) : roundDown(part.value())));
  }

  @Override
  public Optional<? extends MessagePart> count(Value.Count part) {
    var max = MAX_VALUES.get(key);
    return Optional.of(
        new Value.Count(
            max == null ? roundDown(part.value()) : Math.min(max, powerOfFour(part.value()))));
  }

  @Override
  public Optional<? extends MessagePart> flag(Value.Flag part) {
    return Optional.of(part);
  }

  @Override
  public Optional<? extends MessagePart> version(Value.Version part) {
    if (key.equals("tag")) {
      return shortened(part.text());
    }
    var coarse = releaseOrBuild(part);
    return key.startsWith(ComponentVersions.PREFIX)
        ? Optional.of(coarse.orElse(Value.Version.UNKNOWN))
        : coarse;
  }

  @Override
  public Optional<? extends MessagePart> token(Value.Token part) {
    return Optional.of(part);
  }

  @Override
  public Optional<? extends MessagePart> pseudonym(Value.Pseudonym part) {
    return Optional.of(part);
  }

  @Override
  public Optional<? extends MessagePart> uptime(Value.Uptime part) {
    // Round the counting period to the nearest hour: rounded down, a day that is a second short
    // would make its uses seem 4 % more frequent.
    var half = key.equals(Profile.COUNTED_FOR) ? TICKS_PER_HOUR / 2 : 0;
    return Optional.of(new Value.Uptime(hours(part.span().ticks() + half)));
  }

  @Override
  public Optional<? extends MessagePart> section(MessagePart.Section part) {
    // A section needs no rounding, since Message.with passes its values to this class one by one.
    return Optional.of(part);
  }

  @Override
  public Optional<? extends MessagePart> members(MessagePart.Members part) {
    return Optional.of(part);
  }

  @Override
  public Optional<? extends MessagePart> tally(MessagePart.Tally part) {
    var counts = new LinkedHashMap<>(part.counts());
    counts.replaceAll((token, count) -> roundDown(count));
    return Optional.of(new MessagePart.Tally(counts));
  }

  @Override
  public Optional<? extends MessagePart> versionTally(MessagePart.VersionTally part) {
    var counts = new TreeMap<String, Long>();
    part.counts()
        .forEach((text, count) ->
            shortened(text).ifPresent(version -> counts.merge(version.text(), count, Long::sum)));
    counts.replaceAll((version, count) -> roundDown(count));
    return Optional.of(new MessagePart.VersionTally(counts));
  }

  @Override
  public Optional<? extends MessagePart> versions(MessagePart.Versions part) {
    var versions = new TreeMap<String, Value.Version>();
    part.versions()
        .forEach((name, exact) ->
            versions.put(name, releaseOrBuild(exact).orElse(Value.Version.UNKNOWN)));
    return Optional.of(new MessagePart.Versions(versions));
  }

  private static long powerOfFour(long size) {
    var bit = Long.highestOneBit(size);
    return Long.numberOfTrailingZeros(bit) % 2 == 0 ? bit : bit >> 1;
  }

  /** Rounds down to one of 0, 1, 2, 5, 10, 20, 50 and so on. A negative number gives 0. */
  static long roundDown(long count) {
    if (count <= 0) {
      return 0;
    }
    var power = 1L;
    while (count / power >= 10) {
      power *= 10;
    }
    var digit = count / power;
    return power * (digit >= 5 ? 5 : digit >= 2 ? 2 : 1);
  }

  /**
   * Rounds a negative number toward negative infinity, to one of -1, -2, -5, -10 and so on: -3
   * gives -5.
   */
  static long roundDownNegative(long negative) {
    var size = negative == Long.MIN_VALUE ? Long.MAX_VALUE : -negative;
    var below = roundDown(size);
    var above = Long.toString(below).startsWith("2") ? below / 2 * 5 : below * 2;
    return below == size ? negative : above < 0 ? Long.MIN_VALUE : -above;
  }

  /**
   * Shortens a version to at most three numbers, and appends {@code +build} unless it is a release,
   * so that a preview does not pass for the release. Empty for a commit id.
   */
  private static Optional<Value.Version> releaseOrBuild(Value.Version exact) {
    var isRelease =
        PlacedVersion.of(exact.text()).filter(placed -> !placed.isPreview()).isPresent();
    return shortened(exact.text())
        .map(
            numbers -> isRelease ? numbers : new Value.Version(numbers.text() + VersionText.BUILD));
  }

  /**
   * Returns at most the first three numbers of a version, such as {@code 4.4.0} for {@code
   * 4.4.0-91-g2091bb932}; empty for a commit id.
   */
  private static Optional<Value.Version> shortened(String text) {
    var dotted = DOTTED.matcher(text);
    if (dotted.matches()) {
      return Optional.of(new Value.Version(dotted.group(1)));
    }
    return RELEASE.matcher(text).matches()
        ? Optional.of(new Value.Version(text))
        : Optional.empty();
  }

  private static TimeSpan hours(long ticks) {
    return TimeSpan.of(Duration.ofHours(ticks / TICKS_PER_HOUR));
  }
}
