package dev.usagetelemetry.cli;

import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.model.Profile.Rank;
import dev.usagetelemetry.settings.BadSetting;
import dev.usagetelemetry.settings.Brand;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Gives access to the profiles that are built into the agent's jar, and to the jar's branding. */
public final class BuiltIn {

  private BuiltIn() {}

  public static List<String> ids() {
    return Objects.requireNonNull(OwnJar.text("/profiles.heads"))
        .lines()
        .map(line -> line.split("\t", -1)[0])
        .sorted()
        .toList();
  }

  /**
   * Returns the id of the profile that a disclosure shows under this name, in any case. In a
   * vendor's jar for one product, that can be the vendor's name for it.
   */
  public static Optional<String> idOfProduct(String name) {
    var products = namedProducts();
    if (products.size() == 1 && name.equalsIgnoreCase(brand().get("product"))) {
      return Optional.of(products.get(0));
    }
    return Stream.concat(products.stream(), ids().stream())
        .filter(id ->
            name.equalsIgnoreCase(id) || name.equalsIgnoreCase(NamedProfile.read(id).product()))
        .findFirst();
  }

  /**
   * Returns the built-in profiles of libraries, such as connection pools, which never report alone
   * but add fields to their server's message.
   */
  public static List<Profile> components() {
    return ids().stream()
        .map(NamedProfile::read)
        .filter(profile -> profile.rank() == Rank.COMPONENT)
        .toList();
  }

  /**
   * Returns the profiles of the libraries, such as connection pools, whose fields this jar may add
   * to a server's messages.
   */
  public static List<Profile> includedComponents() {
    return includedComponents(named());
  }

  /**
   * Returns the built-in profiles of libraries, such as connection pools, whose ids are in {@code
   * named}; all of them if it is empty.
   */
  public static List<Profile> includedComponents(List<String> named) {
    return components().stream().filter(each -> Brand.includes(named, each.id())).toList();
  }

  /**
   * Returns the ids of the profiles that this jar was branded for, or an empty list if it reports
   * all products.
   */
  public static List<String> named() {
    return Brand.productsOf(brand());
  }

  /** Returns the ids in {@link #named} that are products, and no components. */
  public static List<String> namedProducts() {
    return named().stream().filter(id -> NamedProfile.read(id).rank() != Rank.COMPONENT).toList();
  }

  /**
   * Returns whether this jar was branded to send only after an opt-in, which operators cannot
   * override.
   */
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
