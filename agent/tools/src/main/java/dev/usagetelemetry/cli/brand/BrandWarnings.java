package dev.usagetelemetry.cli.brand;

import dev.usagetelemetry.cli.NamedProfile;
import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.settings.Brand;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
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
