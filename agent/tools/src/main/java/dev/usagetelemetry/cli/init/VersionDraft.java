package dev.usagetelemetry.cli.init;

import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.cli.classfile.ClassPath.JarManifest;
import dev.usagetelemetry.cli.classfile.ClassShape;
import dev.usagetelemetry.cli.classfile.MethodEffect;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Guesses where a server tells its version: in a getter, a field, a constant or its manifest. */
final class VersionDraft {

  private static final List<String> VERSIONS =
      List.of("getVersion", "version", "getProductVersion", "getServerVersion");

  private static final String IN_MANIFEST = "Implementation-Version";

  /** {@code Constants}, {@code Version}, {@code KafkaVersion}, {@code BuildInfo}. */
  private static final Pattern TELLS_VERSION =
      Pattern.compile(".*\\.(Constants|\\w*Version(Info)?|Build(Info)?)");

  private static final int MAX_VERSIONS = 3;

  private final ClassFiles classes;
  private final MethodEffect effects;
  private final Beginning beginning;
  private final JarManifest manifest;

  VersionDraft(ClassFiles classes, Beginning beginning, JarManifest manifest) {
    this.classes = classes;
    this.effects = new MethodEffect(classes);
    this.beginning = beginning;
    this.manifest = manifest;
  }

  /** The field as a profile has it; empty if nothing tells the version. */
  String field() {
    var ways = new ArrayList<String>();
    // The first argument of "manifest", if the server's class is in another jar.
    var ofMain = beginning.isElsewhere() ? "class(" + beginning.main().name() + "), " : "";
    VERSIONS.stream()
        // A framework's version is not the program's.
        .filter(name -> ofMain.isEmpty() && givesText(name))
        .findFirst()
        .ifPresent(name -> ways.add("server." + name + "()"));
    var server = beginning.server();
    for (var getter : VERSIONS) {
      var name = ProfileNames.property(getter);
      if (ways.isEmpty()
          && ofMain.isEmpty()
          && "Ljava/lang/String;".equals(server.fields().get(name))) {
        var owner =
            server.staticFields().contains(name) ? "static(" + server.name() + ")" : "server";
        ways.add(owner + "." + name);
      }
    }
    var constants = new ArrayList<>(constants(beginning.main()));
    constants.addAll(versionsInOtherClasses());
    var strange = constants.stream().filter(this::isOfSomethingElse).toList();
    constants.removeAll(strange);
    ways.addAll(constants);
    var hasManifest = manifest.mayHave(IN_MANIFEST);
    // As a fallback, the version of something else would one day be sent without anybody looking.
    if (ways.isEmpty() && !hasManifest) {
      ways.addAll(strange);
    }
    var remark =
        ways.isEmpty()
            ? "from the jar's manifest"
            : "these return text: does it look like a version?";
    if (hasManifest) {
      ways.add("manifest(" + ofMain + "'" + IN_MANIFEST + "')");
    }
    if (ways.isEmpty()) {
      return "";
    }
    return """
            // %s
            "version": { "version": ["%s"], "about": "Version of the server" }"""
        .formatted(remark, String.join("\", \"", ways));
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
    var own = beginning.main().name().replaceFirst("[^.]*$", "");
    return !(of.startsWith(own) || own.startsWith(of)) || isNamedOtherwise(way);
  }

  /**
   * Whether a constant may be the version of a protocol or a dependency, such as {@code
   * PG_COMPATIBLE_VERSION} in a server that is not Postgres. Words from the name of the server's
   * class mean the server itself.
   */
  private boolean isNamedOtherwise(String way) {
    var words = way.replaceFirst(".*\\.", "").replaceFirst("_?VERSION$", "").replace("_", "");
    return !way.endsWith(")") && !beginning.main().name().toUpperCase(Locale.ROOT).contains(words);
  }

  /** Static members of classes that exist to tell the version, in packages near the server's. */
  private List<String> versionsInOtherClasses() {
    var near = beginning.main().name().replaceFirst("^((?:[^.]+\\.){2}).*", "$1");
    return classes.names().stream()
        .filter(name -> name.startsWith(near) && TELLS_VERSION.matcher(name).matches())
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

  private boolean givesText(String name) {
    return classes
        .methods(beginning.server().name())
        .anyMatch(
            method ->
                method.name().equals(name)
                    && method.descriptor().equals("()Ljava/lang/String;")
                    && effects.onlyReads(beginning.server(), method));
  }
}
