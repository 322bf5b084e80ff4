package dev.usagetelemetry.cli.init;

import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.cli.classfile.ClassPath.JarManifest;
import dev.usagetelemetry.cli.classfile.ClassShape;
import dev.usagetelemetry.cli.classfile.DeclaredMembers;
import dev.usagetelemetry.cli.classfile.JavaType;
import dev.usagetelemetry.cli.classfile.MethodEffect;
import dev.usagetelemetry.cli.classfile.Signature;
import dev.usagetelemetry.profile.MethodNames;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Guesses a first message of a server from its class: a version, flags, sizes, and the number of
 * elements in each container.
 */
final class MessageDraft {

  private static final List<String> VERSIONS =
      List.of("getVersion", "version", "getProductVersion", "getServerVersion");

  private static final String IN_MANIFEST = "Implementation-Version";

  /** {@code Constants}, {@code Version}, {@code KafkaVersion}, {@code BuildInfo}. */
  private static final Pattern TELLS_VERSION =
      Pattern.compile(".*\\.(Constants|\\w*Version(Info)?|Build(Info)?)");

  private static final int MAX_VERSIONS = 3;

  private static final String NO_VERSION =
      "// the jar does not state its version: use \"members\" to find it, or \"brand --set version=\"\n";

  private final ClassFiles classes;
  private final Beginning beginning;
  private final JarManifest manifest;

  MessageDraft(ClassFiles classes, Beginning beginning, JarManifest manifest) {
    this.classes = classes;
    this.beginning = beginning;
    this.manifest = manifest;
  }

  /** How a profile gets at a container. */
  private enum Access {
    FIELD,
    METHOD
  }

  /** The sections as a profile has them, each with its remark; without a final line break. */
  String sections() {
    var sections = new LinkedHashMap<String, String>();
    var version = version();
    if (!version.isEmpty()) {
      sections.put("version", version);
    }
    var configuration = new ConfigurationDraft(classes).section(beginning.server());
    if (!configuration.isEmpty()) {
      sections.put("configuration", configuration);
    }
    sections.putAll(containers());
    return ((version.isEmpty() ? NO_VERSION : "") + String.join(",\n", sections.values()))
        .indent(4)
        .stripTrailing();
  }

  private String version() {
    var ways = new ArrayList<String>();
    // The first argument of "manifest", if the server's class is in another jar.
    var ofMain = beginning.isElsewhere() ? "class(" + beginning.main().name() + "), " : "";
    VERSIONS.stream()
        // A framework's version is not the program's.
        .filter(name -> ofMain.isEmpty() && givesText(name))
        .findFirst()
        .ifPresent(name -> ways.add("server." + name + "()"));
    var constants = new ArrayList<>(constants(beginning.main()));
    constants.addAll(versionsInOtherClasses());
    var strange = constants.stream().filter(this::isOfSomethingElse).toList();
    constants.removeAll(strange);
    ways.addAll(constants);
    var remark =
        ways.isEmpty() && strange.isEmpty()
            ? "from the jar's manifest"
            : "these return text: does it look like a version?";
    if (manifest.mayHave(IN_MANIFEST)) {
      ways.add("manifest(" + ofMain + "'" + IN_MANIFEST + "')");
    }
    ways.addAll(strange);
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
                        .filter(method -> isVersion(method) && onlyReads(shape, method))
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
                    && onlyReads(beginning.server(), method));
  }

  /** A draft must pass {@code check}. */
  private boolean onlyReads(ClassShape shape, ClassShape.Method method) {
    return !MethodNames.acts(method.name(), 0)
        && new MethodEffect(classes).of(shape.name(), method.name(), method.descriptor()).isEmpty();
  }

  /** Sections with one count each, by key. */
  private Map<String, String> containers() {
    var found = new LinkedHashMap<String, String>();
    var members = new DeclaredMembers(classes);
    for (var field : new TreeMap<>(beginning.server().fields()).entrySet()) {
      var type = Signature.ofField(field.getValue(), Map.of());
      // Counting an iterator in a field would use it up.
      if (!members.isReadOnce(type)) {
        addContainer(found, Access.FIELD, field.getKey(), type);
      }
    }
    for (var method : beginning.server().methods()) {
      var types = Signature.ofMethod(method.signature(), Map.of());
      if (types.size() == 1 && !method.isStatic() && onlyReads(beginning.server(), method)) {
        addContainer(found, Access.METHOD, method.name(), types.get(0));
      }
    }
    return found;
  }

  private void addContainer(Map<String, String> to, Access access, String name, JavaType type) {
    if (!type.isUnknown() && isContainer(type) && isVariable(name)) {
      var isField = access == Access.FIELD;
      var key = isField ? ProfileNames.key(name) : ProfileNames.property(name);
      to.putIfAbsent(
          key,
          """
              // the %s %s %s a %s
              "%s": { "count": { "count": "server.%s", "about": "Number of %5$s" } }"""
              .formatted(
                  isField ? "field" : "method",
                  name,
                  isField ? "is" : "returns",
                  type,
                  key,
                  isField ? name : name + "()"));
    }
  }

  /** Excludes constants, which are in capitals by convention, and names that the compiler makes. */
  private static boolean isVariable(String field) {
    return !field.contains("$") && !field.matches("[A-Z][A-Z0-9_]*");
  }

  private boolean isContainer(JavaType type) {
    if (type.isArray()) {
      return !type.lastArgument().isPrimitive();
    }
    return !type.isPrimitive() && new DeclaredMembers(classes).element(type).isPresent();
  }
}
