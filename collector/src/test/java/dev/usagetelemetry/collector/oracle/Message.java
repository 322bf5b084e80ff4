package dev.usagetelemetry.collector.oracle;

import static dev.usagetelemetry.collector.oracle.Server.DAY;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What a server has sent at some time.
 *
 * @param earlier its message before this one on the same day, whose uses count too
 */
record Message(Server server, String version, long time, long uptime, @Nullable Message earlier) {

  Message(Server server, String version, long time, long uptime) {
    this(server, version, time, uptime, null);
  }

  Message then(Message later) {
    return new Message(server, later.version, later.time, later.uptime, this);
  }

  LocalDate day() {
    return LocalDate.ofEpochDay(time / DAY);
  }

  /** All ids change every 90 days. */
  long period() {
    return time / DAY / 90;
  }

  /** Its label; empty if it has none. */
  String service() {
    return (String) server.settings().getOrDefault("_service", "");
  }

  boolean isYoung() {
    return uptime < DAY;
  }

  long countedFor() {
    return Math.min(uptime, DAY) + (earlier == null ? 0 : earlier.countedFor());
  }

  /** The part of its installation that the server is. */
  double share() {
    return 1.0 / number("configuration.clusterSize");
  }

  /** Null if the message lacks the field. Older releases have smaller schemas. */
  @Nullable Object value(String field) {
    if (Releases.lacks(version, field)) {
      return null;
    }
    var job = server.jobs().get(field);
    return switch (field) {
      case "version" -> version;
      case "_arrived" -> service().isEmpty() ? null : Long.valueOf(time % DAY);
      case "uptime" -> uptime;
      case "countedFor" -> countedFor();
      default ->
          job == null
              ? server.settings().get(field)
              : Long.valueOf(
                  job.uses(time - Math.min(uptime, DAY), time)
                      + (earlier == null ? 0 : earlier.number(field)));
    };
  }

  List<Component> components() {
    return value(Component.FIELD) instanceof List<?> all
        ? all.stream().map(Component.class::cast).toList()
        : List.of();
  }

  boolean isAffectedBy(String advisory) {
    return Releases.AFFECTED.getOrDefault(advisory, Set.of()).contains(version)
        || components().stream().anyMatch(each -> each.advisory.equals(advisory));
  }

  /** Of the worst advisory of its version and its components; empty if it has none. */
  String severity() {
    return isAffectedBy("CVE-2026-1")
        ? "critical"
        : isAffectedBy("CVE-2026-3") ? "high" : isAffectedBy("CVE-2026-2") ? "low" : "";
  }

  String exposure() {
    return !severity().isEmpty()
        ? "affected"
        : components().contains(Component.MASKED_TOMCAT) ? "unknown" : "unaffected";
  }

  boolean hasEndedComponent() {
    return components().stream().anyMatch(each -> each.hasEnded);
  }

  long number(String field) {
    return value(field) instanceof Number number ? number.longValue() : 0;
  }

  boolean uses(String field) {
    return number(field) > 0 || Boolean.TRUE.equals(value(field));
  }

  double usesADay(String field) {
    return (double) number(field) * DAY / countedFor();
  }

  /** Whether it is in a group of a chart: a word, a number, or a range such as "2 to 4". */
  static Predicate<Message> inGroup(String field, String label) {
    var ends = Pattern.compile("(\\d+)(?: to (\\d+))?(?: days)?").matcher(label);
    if (!ends.matches()) {
      var word = Map.of("yes", "true", "no", "false", "absent", "null").getOrDefault(label, label);
      return message -> word.equals(String.valueOf(message.value(field)));
    }
    var from = Long.parseLong(ends.group(1));
    var to = ends.group(2) == null ? from : Long.parseLong(ends.group(2));
    return message -> {
      var number =
          field.equals("uptime")
              ? Math.floor((double) message.uptime / DAY)
              : message.server.jobs().containsKey(field)
                  ? Math.ceil(message.usesADay(field))
                  : (double) message.number(field);
      return message.value(field) != null && from <= number && number <= to;
    };
  }
}
