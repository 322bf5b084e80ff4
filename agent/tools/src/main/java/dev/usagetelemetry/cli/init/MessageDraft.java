package dev.usagetelemetry.cli.init;

import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.cli.classfile.ClassPath.JarManifest;
import dev.usagetelemetry.cli.classfile.DeclaredMembers;
import dev.usagetelemetry.cli.classfile.JavaType;
import dev.usagetelemetry.cli.classfile.MethodEffect;
import dev.usagetelemetry.cli.classfile.Signature;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Guesses a first message of a server from its class: a version, flags, sizes, and the number of
 * elements in each container.
 */
final class MessageDraft {

  private static final String NO_VERSION =
      "// the manifest states no version: use \"members\" to find it, or \"brand --set version=\"\n";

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
    var version = new VersionDraft(classes, beginning, manifest).field();
    if (!version.isEmpty()) {
      sections.put("version", version);
    }
    var configuration = new ConfigurationDraft(classes).section(beginning.server());
    if (!configuration.isEmpty()) {
      sections.put("configuration", configuration);
    }
    sections.putAll(containers());
    return ((version.isEmpty() ? NO_VERSION : "")
            + NodeIdDraft.remark(beginning.server())
            + String.join(",\n", sections.values()))
        .indent(4)
        .stripTrailing();
  }

  /** Sections with one count each, by key. */
  private Map<String, String> containers() {
    var found = new LinkedHashMap<String, String>();
    var members = new DeclaredMembers(classes);
    var effects = new MethodEffect(classes);
    for (var field : new TreeMap<>(beginning.server().fields()).entrySet()) {
      var type = Signature.ofField(field.getValue(), Map.of());
      // Counting an iterator in a field would use it up.
      if (!members.isReadOnce(type)) {
        addContainer(found, Access.FIELD, field.getKey(), type);
      }
    }
    for (var method : beginning.server().methods()) {
      var types = Signature.ofMethod(method.signature(), Map.of());
      if (types.size() == 1
          && !method.isStatic()
          && effects.onlyReads(beginning.server(), method)) {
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
    return !ProfileNames.isGenerated(field) && !field.matches("[A-Z][A-Z0-9_]*");
  }

  private boolean isContainer(JavaType type) {
    if (type.isArray()) {
      return !type.lastArgument().isPrimitive();
    }
    return !type.isPrimitive() && new DeclaredMembers(classes).element(type).isPresent();
  }
}
