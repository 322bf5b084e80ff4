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
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The frameworks and containers whose start a built-in profile recognizes. */
final class Frameworks {

  private static final Pattern SERVING =
      Pattern.compile(
          ".*(Server|Servlet|Verticle|Launcher|\\.boot\\.).*"
              + "|.*\\.(Application|Main|Tomcat|Undertow|Quarkus|Micronaut|Hazelcast)");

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

  /** Returns whether a program uses this class to serve with a framework, and not as a client. */
  boolean servesWith(String className) {
    return has(className) && SERVING.matcher(className).matches();
  }

  /** Returns a class of the application that a framework's own main class launches. */
  Optional<String> applicationOf(String launcher) {
    var jar = classes.path().jarOf(launcher);
    var inManifest = jar.entry("Start-Class").or(() -> jar.entry("Main-Verticle"));
    return inManifest.filter(classes::has).or(this::quarkusBean);
  }

  /**
   * Returns a hook that fires at each start of a Quarkus application, which may run none of the
   * vendor's code: Quarkus generates a factory for each bean, and constructs all factories.
   */
  Optional<String> quarkusHook() {
    return quarkusBean().map(bean -> "construction of " + bean + "_Bean(..)");
  }

  /** Returns a bean of the root package that has the most, preferably in the application's jar. */
  private Optional<String> quarkusBean() {
    var beansByRoot =
        classes.names().stream()
            .filter(name -> classes.has(name + "_Bean") && !SharedCode.includes(name))
            .filter(name -> !name.matches("(io\\.quarkiverse|org\\.jboss)\\..*"))
            .sorted(Comparator.comparing(this::isInLibrary).thenComparing(name -> name))
            .collect(Collectors.groupingBy(Product::rootPackageOf));
    return beansByRoot.values().stream()
        .max(Comparator.comparingInt(List::size))
        .map(it -> it.get(0));
  }

  /**
   * Quarkus puts the group in front of a library's file name, and gives its own jars no version.
   */
  private boolean isInLibrary(String className) {
    var jar = classes.path().jarOf(className);
    return jar.baseName().contains(".") || jar.release().isEmpty();
  }
}
