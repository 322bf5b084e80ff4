package dev.usagetelemetry.collector.oracle;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.LongNode;
import tools.jackson.databind.node.MissingNode;

/** Compares figures with the truth, and collects what is wrong. */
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

  void within(String what, JsonNode shown, Range truth) {
    between(what, shown, Math.floor(truth.least() + 1e-6), Math.ceil(truth.most() - 1e-6));
  }

  /** A count that is off by so many half steps at most, and 0 only for nobody. */
  void rounded(String what, JsonNode shown, Range truth, int halfSteps) {
    var off = halfSteps * halfStep() + (minGroup == 1 ? 0 : 1);
    between(
        what,
        shown,
        Math.max(Math.signum(truth.least()), Math.floor(truth.least() - off)),
        truth.most() == 0 ? 0 : Math.ceil(truth.most() + off));
  }

  /**
   * A hidden figure is wrong too, unless somebody is behind it, and its limit is true.
   *
   * @param mayBeUnlinked whether nodes may count as parts of installations, so that a large group
   *     may be hidden too
   */
  void fewerThan(
      String what, JsonNode count, JsonNode limit, Range installations, boolean mayBeUnlinked) {
    require(
        count.isNumber()
            ? !limit.isNumber()
            : (limit.asInt(0) == minGroup || mayBeUnlinked)
                && installations.most() > 0
                && installations.least() < limit.asInt(0),
        what + " is " + installations + ", shown as",
        count + ", fewer than " + limit);
  }

  /** No figure but 0 stands for fewer installations than the smallest group. */
  void enough(String what, JsonNode shown, double installations) {
    require(
        minGroup == 1
            || !shown.isNumber()
            || shown.asDouble() == 0
            || installations >= minGroup - 1e-6,
        "%s stands for %.1f installations".formatted(what, installations),
        shown);
  }

  /** The percentage of an exact count. */
  void percent(String what, JsonNode shown, double part, double all) {
    percent(
        what,
        shown,
        MissingNode.getInstance(),
        Range.exactly(part),
        Range.exactly(all),
        shown.isIntegralNumber() ? 1 : 0.1);
  }

  /** A percentage that is at most 5 points off, or else a range that has the true one. */
  void share(String what, JsonNode shown, JsonNode atMost, Range part, Range all) {
    percent(what, shown, atMost, part, all, minGroup > 1 ? 5 : shown.isIntegralNumber() ? 1 : 0.2);
    require(
        !atMost.isNumber() || shown.asDouble(100) < atMost.asDouble(),
        what + " is no range",
        shown + " to " + atMost);
  }

  /** It is 0 only for nobody, and 100 only for everybody. */
  private void percent(
      String what, JsonNode shown, JsonNode atMost, Range part, Range all, double points) {
    var from = 100 * Math.floor(part.least() + 1e-6) / Math.ceil(all.most());
    var to =
        all.least() == 0
            ? 100
            : Math.min(100, 100 * Math.ceil(part.most() - 1e-6) / Math.floor(all.least() + 1e-6));
    if (atMost.isNumber()) {
      between(what, shown, 1, Math.max(1, to));
      between(what + ", at most", atMost, Math.min(99, from), 99);
    } else {
      between(
          what,
          shown,
          from >= 100 ? 100 : from == 0 ? 0 : Math.max(0.1, from - points),
          to == 0 ? 0 : to >= 100 ? 100 : Math.min(99.9, to + points));
    }
  }

  /** Notes an error for the table in the manual, by the number of installations in the fleet. */
  void measure(String kind, double installations, double error) {
    var sizes =
        new TreeMap<>(
            Map.of(10.0, "10 to 29", 30.0, "30 to 99", 100.0, "100 to 499", 500.0, "500 or more"));
    if (installations >= sizes.firstKey()) {
      errors.merge(
          kind + ", " + sizes.floorEntry(installations).getValue(), Math.abs(error), Math::max);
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
