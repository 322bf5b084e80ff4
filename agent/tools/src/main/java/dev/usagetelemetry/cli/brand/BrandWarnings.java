package dev.usagetelemetry.cli.brand;

import dev.usagetelemetry.cli.Command;
import dev.usagetelemetry.cli.NamedProfile;
import dev.usagetelemetry.cli.check.ProfileCheck;
import dev.usagetelemetry.cli.resolve.Finding;
import dev.usagetelemetry.model.Field;
import dev.usagetelemetry.model.FieldKind;
import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.model.VersionText;
import dev.usagetelemetry.settings.Brand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import tools.jackson.databind.node.JsonNodeFactory;

/** Warns of a branded jar that would report something else than its vendor's product. */
final class BrandWarnings {

  private static final String RENAMED =
      """
      brand: %s
      To report your own product and version, give --profile a file like this, with your main class:
        {
          "id": "%s",
          "product": %s,
          "capture": { "main": { "on": "entry of com.example.Main.main(..)" } },
          "message": {}
        }\
      """;

  private BrandWarnings() {}

  /** Returns the lines to print for a jar with these settings and profiles. */
  static List<String> about(Map<String, String> brand, Collection<NamedProfile> profiles) {
    var lines = new ArrayList<String>();
    var name = brand.get("product");
    var platforms =
        profiles.stream()
            .filter(each -> each.isBuiltIn() && each.profile().header().isPlatform())
            .map(each -> each.profile().product())
            .filter(platform -> !platform.equals(name))
            .toList();
    if (name != null && !platforms.isEmpty()) {
      var problem = "the messages will have the id and the version of %s, not those of %s.";
      lines.addAll(renamed(problem.formatted(String.join(" or ", platforms), name), name));
    } else if (name != null && Brand.productsOf(brand).isEmpty()) {
      var problem =
          "if %s runs on a framework such as Spring Boot, the messages will have the id and the"
              + " version of that framework.";
      lines.addAll(renamed(problem.formatted(name), name));
    }
    profiles.forEach(each -> lines.addAll(withoutPackage(each.profile())));
    return lines;
  }

  /**
   * Returns a line for each product whose messages cannot get the version of {@code --release}, and
   * a line if messages get only a part of the given version.
   *
   * @param takesRelease whether a product's profile is the vendor's own
   */
  static List<String> aboutRelease(
      String release,
      Map<String, String> brand,
      List<Profile> products,
      Predicate<Profile> takesRelease) {
    if (release.isEmpty() || brand.containsKey("version")) {
      return aboutCut(brand.getOrDefault("version", ""));
    } else if (VersionText.find(release).isEmpty()) {
      var example = VersionText.exampleFor(release);
      return List.of(
          "brand: no message can have --release, which is not a version such as " + example + ".");
    } else if (products.isEmpty()) {
      return List.of(
          "brand: --release needs --profile. Without a profile, use --set version=VERSION.");
    }
    var lines = new ArrayList<String>();
    products.stream().filter(takesRelease.negate()).forEach(it -> lines.add(withoutRelease(it)));
    if (products.stream().anyMatch(takesRelease)) {
      lines.addAll(aboutCut(release));
    }
    return List.copyOf(lines);
  }

  private static List<String> aboutCut(String version) {
    var sent = VersionText.find(version).orElse(version);
    var line = "brand: in a message, the version %s is cut to %s, since the rest could be a name.";
    return sent.equals(version) ? List.of() : List.of(line.formatted(version, sent));
  }

  /** Returns whether the message's key {@code version} is a section, or a field of another type. */
  static boolean hasOtherUseForVersion(Profile product) {
    var entry = product.message().get("version");
    return entry != null
        && !(entry instanceof Field field && field.kind() instanceof FieldKind.Version);
  }

  private static String withoutRelease(Profile product) {
    if (hasOtherUseForVersion(product)) {
      return "brand: %s does not report --release. To report it, give its field \"version\" the type version."
          .formatted(product.id());
    }
    return product.rank() == Profile.Rank.PRODUCT
        ? "brand: the built-in profile %s does not report --release. To report a version if the server states none, use --set version=VERSION."
            .formatted(product.id())
        : "brand: %s does not report --release. To report your version, write a profile with the rank product."
            .formatted(product.id());
  }

  /**
   * Returns what the command {@code check} finds in the vendor's own profiles, without its notes.
   *
   * @param classPath the server's jars and folders; nothing is checked without any
   */
  static List<String> fromCheck(Collection<NamedProfile> profiles, List<Path> classPath) {
    var lines = new ArrayList<String>();
    for (var named : profiles) {
      if (!named.isBuiltIn() && !classPath.isEmpty()) {
        var warning = "brand: warning about " + named.profile().id() + ": ";
        try {
          new ProfileCheck(named.profile(), Map.of("--classpath", classPath))
              .findings().stream()
                  .filter(finding -> finding.severity() != Finding.Severity.NOTE)
                  .forEach(finding -> lines.add(warning + finding.where() + ": " + finding.what()));
        } catch (IOException | Command.Failed unchecked) {
          lines.add(warning + "it is not checked: " + unchecked.getMessage());
        }
      }
    }
    return lines;
  }

  private static List<String> renamed(String problem, String name) {
    var id = name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceAll("^-|-$", "");
    var validId = id.matches("[a-z].{0,39}") ? id : "my-server";
    return RENAMED
        .formatted(problem, validId, JsonNodeFactory.instance.stringNode(name))
        .lines()
        .toList();
  }

  private static List<String> withoutPackage(Profile profile) {
    var warning =
        "brand: %s has no package, so any server with a class of that name can report as %s.";
    return profile.recognizingHooks().stream()
        .map(Hook::className)
        .filter(className -> !className.contains("."))
        .distinct()
        .map(className -> warning.formatted(className, profile.product()))
        .toList();
  }
}
