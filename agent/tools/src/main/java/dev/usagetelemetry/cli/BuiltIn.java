package dev.usagetelemetry.cli;

import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.model.Profile.Rank;
import java.util.List;
import java.util.Objects;

/** The profiles that come with the agent. */
public final class BuiltIn {

  private static final int PROFILE = 1;

  private BuiltIn() {}

  /** Their ids, in order. */
  public static List<String> ids() {
    return Objects.requireNonNull(OwnJar.text("/profiles.index"))
        .lines()
        .map(line -> line.split("\t", -1)[PROFILE])
        .distinct()
        .sorted()
        .toList();
  }

  /** The profiles that only add to another profile's message. */
  public static List<Profile> components() {
    return ids().stream()
        .map(NamedProfile::read)
        .filter(profile -> profile.rank() == Rank.COMPONENT)
        .toList();
  }
}
