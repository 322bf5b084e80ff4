package dev.usagetelemetry.cli.init;

import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.cli.classfile.ClassShape;
import dev.usagetelemetry.cli.classfile.MethodEffect;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Drafts the field {@code version} of a profile. It prefers the version that the build has written
 * into the jar, because a getter or a constant may give that of a protocol or a dependency.
 */
final class VersionDraft {

  private static final List<String> VERSIONS =
      List.of("getVersion", "version", "getProductVersion", "getServerVersion");

  /** Matches the names of classes that usually hold a version, such as {@code BuildInfo}. */
  private static final Pattern TELLS_VERSION =
      Pattern.compile(".*\\.(Constants|\\w*Version(Info)?|Build(Info)?)");

  private static final int MAX_VERSIONS = 3;

  private final ClassFiles classes;
  private final MethodEffect effects;
  private final ServerStart start;
  private final Product product;

  /** The class that the user has named, whose jar has the product's version. */
  private final ClassShape own;

  VersionDraft(ClassFiles classes, ServerStart start) {
    this.classes = classes;
    this.effects = new MethodEffect(classes);
    this.start = start;
    this.product = new Product(start.named().name(), classes);
    this.own = start.named();
  }

  Optional<DraftedField> field() {
    var build = new BuildVersion(own.name(), classes);
    var artifact = build.artifact();
    if (artifact.isPresent()) {
      return field(
          List.of("resource('" + artifact.get().path() + "', 'version')"),
          "from the file that Maven writes into the jar");
    }
    var entry = build.manifestEntry();
    if (entry.isPresent()) {
      return field(List.of(manifest(entry.get())), "from the jar's manifest");
    }
    var ways = new ArrayList<>(inServer().stream().toList());
    Stream.concat(constants(own).stream(), versionsInOtherClasses().stream())
        .filter(way -> !isOfSomethingElse(way))
        .distinct()
        .forEach(ways::add);
    var comment =
        ways.isEmpty()
            ? "from the manifest of the jar that you will build"
            : "these return text: does it look like a version?";
    if (!classes.path().jarOf(own.name()).isBuilt()) {
      ways.add(manifest("Implementation-Version"));
    }
    return field(ways, comment);
  }

  private static Optional<DraftedField> field(List<String> ways, String comment) {
    var json = "{ \"version\": [\"%s\"], \"about\": \"Version of the server\" }";
    return ways.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new DraftedField("", "version", json.formatted(String.join("\", \"", ways)), comment));
  }

  /**
   * Returns the profile expression that reads an attribute of the product's manifest. It names the
   * product's class if the start hook is in another class, whose jar would otherwise be read.
   */
  private String manifest(String entry) {
    var hooked =
        start.isConstruction()
            ? start.server().name()
            : start.starts().get(0).method().name().className();
    return hooked.equals(own.name())
        ? "manifest('" + entry + "')"
        : "manifest(class(" + own.name() + "), '" + entry + "')";
  }

  /**
   * Returns a profile expression for a version getter or field of the server's class, ignoring
   * those inherited from a framework.
   */
  private Optional<String> inServer() {
    var server = start.server();
    var declaring =
        classes.withSupers(server.name()).stream()
            .filter(each -> product.has(each.name()))
            .toList();
    var getters =
        VERSIONS.stream()
            .filter(name -> declaring.stream().anyMatch(shape -> givesText(shape, name)))
            .map(name -> "server." + name + "()");
    var fields =
        VERSIONS.stream()
            .map(ProfileNames::property)
            .filter(name -> product.has(server.name()))
            .filter(name -> "Ljava/lang/String;".equals(server.fields().get(name)))
            .map(
                name ->
                    server.staticFields().contains(name)
                        ? "static(" + server.name() + ")." + name
                        : "server." + name);
    return Stream.concat(getters, fields).findFirst();
  }

  /**
   * Returns a profile expression for each of the class's string fields named {@code VERSION} or
   * {@code PREFIX_VERSION}.
   */
  private static List<String> constants(ClassShape shape) {
    return shape.fields().entrySet().stream()
        .filter(field -> field.getValue().equals("Ljava/lang/String;"))
        .map(Map.Entry::getKey)
        .filter(name -> name.matches("([A-Z0-9]+_)*VERSION"))
        .sorted()
        .map(name -> "static(" + shape.name() + ")." + name)
        .toList();
  }

  /**
   * Returns whether the profile expression {@code way} seems to give the version of other software,
   * such as a copied library, going by its package or its constant's name.
   */
  private boolean isOfSomethingElse(String way) {
    var of = way.replaceFirst("^static\\((.*)\\.[^.]*\\)\\..*", "$1.");
    var home = own.name().replaceFirst("[^.]*$", "");
    return !(of.startsWith(home) || home.startsWith(of)) || isNamedOtherwise(way);
  }

  /**
   * Returns whether the expression {@code way} reads a constant such as {@code
   * PG_COMPATIBLE_VERSION}, whose prefix is not in the full name of the server's class, and so may
   * name a protocol or a dependency.
   */
  private boolean isNamedOtherwise(String way) {
    var words = way.replaceFirst(".*\\.", "").replaceFirst("_?VERSION$", "").replace("_", "");
    return !way.endsWith(")") && !own.name().toUpperCase(Locale.ROOT).contains(words);
  }

  /**
   * Returns up to {@link #MAX_VERSIONS} profile expressions that read a static version member of a
   * class such as {@code Version} or {@code BuildInfo}.
   */
  private List<String> versionsInOtherClasses() {
    return classes.names().stream()
        .filter(name -> product.has(name) && TELLS_VERSION.matcher(name).matches())
        .sorted()
        .flatMap(name -> classes.find(name).stream())
        .flatMap(
            shape ->
                Stream.concat(
                    constants(shape).stream(),
                    shape.methods().stream()
                        .filter(method -> isVersion(method) && effects.onlyReads(shape, method))
                        .map(method -> "static(" + shape.name() + ")." + method.name() + "()")))
        .limit(MAX_VERSIONS)
        .toList();
  }

  private static boolean isVersion(ClassShape.Method method) {
    return method.isStatic()
        && method.descriptor().equals("()Ljava/lang/String;")
        && method.name().matches("(get)?(Raw|Product|Server|Full)?[vV]ersion");
  }

  private boolean givesText(ClassShape shape, String name) {
    return shape.methods().stream()
        .anyMatch(
            method ->
                method.name().equals(name)
                    && method.descriptor().equals("()Ljava/lang/String;")
                    && effects.onlyReads(start.server(), method));
  }
}
