package dev.usagetelemetry.cli.check;

import dev.usagetelemetry.cli.resolve.Finding;
import dev.usagetelemetry.model.FieldKind;
import dev.usagetelemetry.model.Profile;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Warns if a profile sends ids, but not under the fixed keys by which the collector distinguishes
 * nodes and installations.
 */
final class IdKeys {

  private static final String NODE = "cluster.nodeId";
  private static final String LEADER = "cluster.leaderId";

  /** The keys that identify an installation. EventStoreDB's message uses the second key. */
  private static final List<String> INSTALLATION =
      List.of("cluster.clusterId", "database.firstEpochId");

  private IdKeys() {}

  static List<Finding> notes(Profile profile) {
    var fields = Profile.fieldsOf(profile.message());
    fields.values().removeIf(field -> !(field.kind() instanceof FieldKind.Id));
    var ids = new ArrayList<>(fields.keySet());
    if (ids.isEmpty() || profile.rank() == Profile.Rank.COMPONENT) {
      return List.of();
    } else if (!ids.contains(NODE)) {
      return note(
          ids.get(0),
          "nodes apart by %s, and installations by %s; without the first, each message is a node"
              .formatted(NODE, INSTALLATION.get(0)));
    } else if (!Collections.disjoint(ids, INSTALLATION)) {
      return List.of();
    }
    ids.removeAll(List.of(NODE, LEADER));
    return ids.isEmpty()
        ? List.of()
        : note(
            ids.get(0),
            "installations apart by "
                + INSTALLATION.get(0)
                + "; if all nodes share this id, use that key");
  }

  private static List<Finding> note(String key, String what) {
    return List.of(Finding.note("message." + key, "the collector tells " + what));
  }
}
