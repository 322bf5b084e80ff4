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
 * Guesses where a server tells its version. What its build has written into the jar comes first: a
 * getter or a constant may just as well give the version of a protocol or a dependency.
 */
final class VersionDraft {

  private static final List<String> VERSIONS =
      List.of("getVersion", "version", "getProductVersion", "getServerVersion");

  /** {@code Constants}, {@code Version}, {@code KafkaVersion}, {@code BuildInfo}. */
  private static final Pattern TELLS_VERSION =
      Pattern.compile(".*\\.(Constants|\\w*Version(Info)?|Build(Info)?)");

  private static final int MAX_VERSIONS = 3;

  private final ClassFiles classes;
  private final MethodEffect effects;
  private final ServerStart start;
  private final Product product;

  /** The class whose version is the product's. */
  private final ClassShape own;

  VersionDraft(ClassFiles classes, ServerStart start) {
    this.classes = classes;
    this.effects = new MethodEffect(classes);
    this.start = start;
    this.product = new Product(start.named().name(), classes);
    this.own = start.named();
  }

  /** Empty if nothing tells the version. */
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

  /** Without a class, the manifest is that of the hooked class, which may be a framework's. */
  private String manifest(String entry) {
    var hooked =
        start.isConstruction()
            ? start.server().name()
            : start.starts().get(0).method().name().className();
    return hooked.equals(own.name())
        ? "manifest('" + entry + "')"
        : "manifest(class(" + own.name() + "), '" + entry + "')";
  }

  /** A getter or a field of the server, unless a framework declares it. */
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

  /** Such as {@code MOQUETTE_VERSION}. */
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
   * Whether a way leads to another product: to a class that is neither above nor below the server's
   * package, such as a library that was copied into the jar, or to a constant that is named after
   * something else.
   */
  private boolean isOfSomethingElse(String way) {
    var of = way.replaceFirst("^static\\((.*)\\.[^.]*\\)\\..*", "$1.");
    var home = own.name().replaceFirst("[^.]*$", "");
    return !(of.startsWith(home) || home.startsWith(of)) || isNamedOtherwise(way);
  }

  /**
   * Whether a constant may be the version of a protocol or a dependency, such as {@code
   * PG_COMPATIBLE_VERSION} in a server that is not Postgres. Words from the name of the server's
   * class mean the server itself.
   */
  private boolean isNamedOtherwise(String way) {
    var words = way.replaceFirst(".*\\.", "").replaceFirst("_?VERSION$", "").replace("_", "");
    return !way.endsWith(")") && !own.name().toUpperCase(Locale.ROOT).contains(words);
  }

  /** Static members of classes that exist to tell the version, in packages near the server's. */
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
