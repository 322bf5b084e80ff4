package dev.usagetelemetry.cli.init;

import dev.usagetelemetry.cli.BuiltIn;
import dev.usagetelemetry.cli.NamedProfile;
import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.model.Profile.Rank;
import dev.usagetelemetry.profile.SharedCode;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The frameworks and containers whose start a built-in profile recognizes. */
final class Frameworks {

  /** Quarkus may run this generated class in place of the application's main class. */
  static final String QUARKUS_MAIN = "io.quarkus.runner.GeneratedMain";

  private final ClassFiles classes;
  private final List<String> rootPackages;

  Frameworks(ClassFiles classes) {
    this.classes = classes;
    this.rootPackages =
        BuiltIn.ids().stream()
            .map(NamedProfile::read)
            .filter(each -> each.rank() == Rank.FRAMEWORK || each.rank() == Rank.CONTAINER)
            .flatMap(each -> each.hooks().stream())
            .filter(hook -> hook.meaning() == Hook.Meaning.STARTED)
            .map(hook -> Product.rootPackageOf(hook.className()))
            .distinct()
            .toList();
  }

  boolean has(String className) {
    return rootPackages.stream().anyMatch(className::startsWith);
  }

  /**
   * Returns a class of the application that a framework's own main class launches. The manifest
   * names it for Spring Boot and Vert.x. Quarkus generates a class beside each bean, and constructs
   * all of these at the start.
   */
  Optional<String> applicationOf(String launcher) {
    var jar = classes.path().jarOf(launcher);
    var inManifest = jar.entry("Start-Class").or(() -> jar.entry("Main-Verticle"));
    var beansByRoot =
        classes.names().stream()
            .filter(name -> name.matches("(?!io\\.quarkiverse|org\\.jboss)[^_]+_Bean"))
            .filter(name -> !SharedCode.includes(name))
            .sorted()
            .collect(Collectors.groupingBy(Product::rootPackageOf));
    var mostBeans = beansByRoot.values().stream().max(Comparator.comparing(List::size));
    return inManifest.filter(classes::has).or(() -> mostBeans.map(beans -> beans.get(0)));
  }
}
