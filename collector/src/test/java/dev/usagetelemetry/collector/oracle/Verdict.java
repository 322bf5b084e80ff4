package dev.usagetelemetry.collector.oracle;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.LongNode;

/** Compares figures with the truth, and collects what is wrong. A hidden figure is never wrong. */
final class Verdict {

  private final int minGroup;
  private final List<String> faults = new ArrayList<>();
  private final Map<String, Double> errors = new TreeMap<>();

  Verdict(int minGroup) {
    this.minGroup = minGroup;
  }

  List<String> faults() {
    return faults;
  }

  /** The largest error of each kind of figure. */
  Map<String, Double> errors() {
    return errors;
  }

  void require(boolean holds, String what, Object shown) {
    if (!holds) {
      faults.add(what + ": " + shown);
    }
  }

  void unknown(Object output) {
    require(false, "the oracle does not know", output);
  }

  /** An object has no other keys than these, which have spaces between them. */
  void keys(JsonNode object, String known) {
    object.propertyNames().stream()
        .filter(key -> !List.of(known.split(" ")).contains(key))
        .forEach(this::unknown);
  }

  void exact(String what, JsonNode shown, double truth) {
    between(what, shown, truth, truth);
  }

  void between(String what, JsonNode shown, double from, double to) {
    if (shown.isNumber() && (shown.asDouble() < from - 1e-6 || shown.asDouble() > to + 1e-6)) {
      faults.add("%s is %s, not from %.2f to %.2f".formatted(what, shown, from, to));
    }
  }

  /** How far rounding may move a count. */
  double halfStep() {
    return minGroup == 1 ? 0 : minGroup / 2.0;
  }

  /** A count that is off by half a step and some more at most, and 0 only for nobody. */
  void rounded(String what, JsonNode shown, double truth, double more) {
    between(
        what,
        shown,
        Math.max(Math.signum(truth), truth - halfStep() - more),
        truth == 0 ? 0 : truth + halfStep() + more);
  }

  /** What stands in place of a hidden count. */
  void fewerThan(String what, JsonNode count, JsonNode limit, double truth, double more) {
    require(
        count.isNumber()
            ? !limit.isNumber()
            : limit.asInt(0) == minGroup && truth > 0 && truth - more < minGroup,
        what + " is " + truth + ", shown as",
        count + ", fewer than " + limit);
  }

  /**
   * A percentage that is 0 only for nobody, and 100 only for everybody.
   *
   * @param off by how many the part may be off
   */
  void percent(String what, JsonNode shown, double part, double all, double off) {
    var truth = 100 * part / all;
    var error = 100 * off / all + (shown.isIntegralNumber() ? 1 : 0.1);
    if (part == 0 || part >= all - 1e-6) {
      exact(what, shown, truth);
    } else {
      between(what, shown, Math.max(0.1, truth - error), Math.min(99.9, truth + error));
    }
  }

  /** A share that may leave out short-lived nodes must not say "none" or "all" against them. */
  void noFalseExtreme(String what, JsonNode percent, double ofEverybody, double everybody) {
    between(
        what + " among all who reported",
        percent,
        ofEverybody > 0 ? 0.1 : 0,
        ofEverybody < everybody - 1e-6 ? 99.9 : 100);
  }

  /**
   * Notes an error in percent, for the table in the manual. Small fleets would show only rounding.
   */
  void measure(String kind, double difference, double all) {
    if (all >= 500) {
      errors.merge(kind, 100 * Math.abs(difference) / all, Math::max);
    }
  }

  static double count(List<Message> messages, Predicate<Message> which) {
    return (double) messages.stream().filter(which).count();
  }

  static double installations(List<Message> messages, Predicate<Message> which) {
    return (double)
        messages.stream().filter(which).map(each -> each.server().cluster()).distinct().count();
  }

  /** Installations, each as often as it has started. */
  static double shares(List<Message> messages, Predicate<Message> which) {
    return messages.stream().filter(which).mapToDouble(Message::share).sum();
  }

  static String text(JsonNode object, String key) {
    return object.path(key).stringValue("");
  }

  /** A number in a sentence. */
  static JsonNode number(String digits) {
    return LongNode.valueOf(Long.parseLong(digits.replace(",", "")));
  }
}
