package dev.usagetelemetry.collector.it;

import java.time.LocalDate;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * A message of a {@link ReleasedFleet}.
 *
 * @param json a row of a packed day, with a key for each column, or the message as it was sent
 */
record ReleasedMessage(LocalDate day, String node, JsonNode json) {

  private static final long DAY = 86_400;
  private static final Set<String> USES =
      Set.of("transactions.Abort", "transactions.Commit", "webSockets.upgradeCount");
  private static final Pattern TIME = Pattern.compile("(?:(\\d+)\\.)?(\\d\\d):(\\d\\d):(\\d\\d).*");
  private static final Pattern RANGE =
      Pattern.compile("(\\d+)([kMGT]?)(?: to (\\d+)([kMGT]?))?(?:B| days)?");

  JsonNode value(String field) {
    return json.has(field) ? json.get(field) : json.at("/" + field.replace('.', '/'));
  }

  /** The name of a message without an id is a UUID of version 3. */
  boolean hasId() {
    return node.charAt(14) != '3';
  }

  String cluster() {
    var members = new TreeSet<>(value("gossip").propertyNames());
    members.add(node);
    return Collections.min(members);
  }

  long daysUp() {
    return seconds("uptime") / DAY;
  }

  boolean isYoung() {
    return daysUp() == 0;
  }

  /** How much of an installation it stands for: without an id, a node of three is a third. */
  double weight() {
    var size = value("configuration.clusterSize").asInt(value("cluster.memberCount").asInt(1));
    return hasId() ? 1 : 1.0 / Math.max(Math.max(1, size), value("gossip").size());
  }

  boolean uses(String field) {
    return value(field).isBoolean() ? value(field).asBoolean() : value(field).asLong(0) > 0;
  }

  /** Whether it belongs to a bar: a word, a number, or a range such as "2 to 4" or "1k to 2k". */
  boolean isIn(String field, String bar) {
    var value = value(field);
    if (field.equals("environment.container")) {
      return bar.equals(
          !value("environment.isContainer").isBoolean()
              ? "absent"
              : uses("environment.isKubernetes")
                  ? "in Kubernetes"
                  : uses("environment.isContainer")
                      ? "in another container"
                      : "not in a container");
    } else if (value.isMissingNode() || value.isNull()) {
      // A tally lacks the tokens that were not used.
      var tally = value(field.replaceFirst("\\.[A-Z].*", ""));
      return bar.equals(tally.isObject() ? "0" : "absent");
    } else if (field.equals("components")) {
      return value.has(bar);
    }
    var range = RANGE.matcher(bar);
    if (!range.matches() || field.equals("tag")) {
      return Map.of("true", "yes", "false", "no")
          .getOrDefault(value.asString(""), value.asString(""))
          .equals(bar);
    }
    var from = number(range.group(1), range.group(2));
    var to =
        range.group(3) == null
            ? from
            : number(range.group(3), range.group(4)) - (range.group(4).isEmpty() ? 0 : 1);
    return from <= size(field) && size(field) <= to;
  }

  private double size(String field) {
    if (USES.contains(field)) {
      return Math.ceil(value(field).asDouble() * DAY / seconds("countedFor"));
    }
    return switch (field) {
      case "uptime" -> (double) daysUp();
      case "gossip" -> value(field).size();
      default -> value(field).asDouble(-1);
    };
  }

  private static double number(String digits, String prefix) {
    return Long.parseLong(digits)
        * Math.pow(1000, prefix.isEmpty() ? 0 : 1 + "kMGT".indexOf(prefix));
  }

  private long seconds(String field) {
    var time = TIME.matcher(value(field).asString());
    if (!time.matches()) {
      return value(field).asLong();
    }
    return (time.group(1) == null ? 0 : Long.parseLong(time.group(1))) * DAY
        + Long.parseLong(time.group(2)) * 3600
        + Long.parseLong(time.group(3)) * 60
        + Long.parseLong(time.group(4));
  }
}
