package dev.usagetelemetry.cli;

import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.model.Profile.Rank;
import dev.usagetelemetry.settings.BadSetting;
import dev.usagetelemetry.settings.Brand;
import java.util.List;
import java.util.Map;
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

  /** The components whose sections this jar sends. */
  public static List<Profile> includedComponents() {
    return includedComponents(named());
  }

  /**
   * The same for a jar that is made from this one.
   *
   * @param named the ids that it is branded for
   */
  public static List<Profile> includedComponents(List<String> named) {
    return components().stream().filter(each -> Brand.includes(named, each.id())).toList();
  }

  /** The ids that this jar is branded for; empty if it is for all. */
  public static List<String> named() {
    return Brand.productsOf(brand());
  }

  /** Whether this jar sends only after an opt-in, whatever an operator sets. */
  public static boolean asksFirst() {
    return Brand.asksFirst(brand());
  }

  private static Map<String, String> brand() {
    try {
      return Brand.read();
    } catch (BadSetting damaged) {
      throw new Command.Failed(String.valueOf(damaged.getMessage()), damaged);
    }
  }
}
