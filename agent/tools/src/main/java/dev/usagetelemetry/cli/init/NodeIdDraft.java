package dev.usagetelemetry.cli.init;

import dev.usagetelemetry.cli.classfile.ClassShape;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Writes a comment into the drafted profile that suggests where the node's id may be. It drafts no
 * field, because a wrong id would merge different nodes in the statistics, and no check could
 * notice that.
 */
final class NodeIdDraft {

  private static final Pattern NAMES_A_NODE =
      Pattern.compile(
          "(?i)(get)?(local|my)?((node|server|broker|member|instance)(id|uuid|name)|id|uuid)");

  private static final String REMARK =
      """
      // Optional: with the id of this node, a collector can tell that two messages are from one server.
      // %s:
      // "cluster": { "nodeId": { "id": "server.%s", "about": "This node" } },
      // To keep that id over restarts, see "Report a cluster" in the guide to writing a profile.

      """;

  private NodeIdDraft() {}

  static String remark(ClassShape server) {
    var getters =
        server.methods().stream()
            .filter(method -> method.parameterCount() == 0 && !method.descriptor().endsWith("V"))
            .map(ClassShape.Method::name)
            .filter(NAMES_A_NODE.asMatchPredicate())
            .map(name -> name + "()");
    var fields = server.fields().keySet().stream().filter(NAMES_A_NODE.asMatchPredicate()).sorted();
    return Stream.concat(getters, fields)
        .findFirst()
        .map(member -> REMARK.formatted("This may be that id", member))
        .orElse(
            REMARK.formatted(
                "The agent's command \"members\" helps you to find that id", "MEMBER"));
  }
}
