package dev.usagetelemetry.expression;

import dev.usagetelemetry.reflect.ManyValues;
import dev.usagetelemetry.reflect.Members;
import dev.usagetelemetry.reflect.ReadingFailed;
import dev.usagetelemetry.reflect.Unwrapping;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Applies a step of an expression to one value, or to each of several values. */
final class ElementSteps {

  private final Readings readings;
  private final Members members;
  private final Elements elements;

  ElementSteps(Readings readings, Members members, Elements elements) {
    this.readings = readings;
    this.members = members;
    this.elements = elements;
  }

  interface Step {
    @Nullable Object take(Object from);
  }

  /**
   * Evaluates {@code [*]}: returns a container's elements or, for several containers, all their
   * elements in one list; null if there is no container.
   */
  @Nullable ManyValues elements(Object of) {
    if (!(of instanceof ManyValues many)) {
      var items = elements.of(of);
      return items == null ? null : new ManyValues(unwrapped(items));
    }
    var flat = new ArrayList<Object>();
    var containers = 0;
    for (var item : many.items()) {
      ReadingFailed.throwIfCancelled();
      var inner = elements.of(item);
      if (inner != null) {
        containers++;
        Elements.checkLimits(flat.size() + inner.size());
        flat.addAll(unwrapped(inner));
      }
    }
    return results(many, containers, flat);
  }

  private List<Object> unwrapped(List<Object> items) {
    if (!elements.hasWrapper(items)) {
      return items;
    }
    var open = new ArrayList<Object>();
    for (var item : items) {
      var inside = Unwrapping.unwrap(item, members);
      if (inside != null) {
        open.add(inside);
      }
    }
    return open;
  }

  @Nullable Object step(@Nullable Object of, Step step) {
    if (!(of instanceof ManyValues many)) {
      return of == null ? null : step.take(of);
    }
    var results = new ArrayList<Object>();
    for (var item : many.items()) {
      ReadingFailed.throwIfCancelled();
      var result = Unwrapping.unwrap(step.take(item), members);
      if (result != null) {
        results.add(result);
      }
    }
    return results(many, results.size(), results);
  }

  /**
   * Wraps the results of a step on several values. Returns null if there were values but none had a
   * result, as when this server version lacks the member: an empty list would count as a false
   * zero.
   */
  private @Nullable ManyValues results(ManyValues before, int withResult, List<Object> results) {
    var hasDropped = withResult < before.items().size();
    return withResult == 0 && hasDropped
        ? null
        : new ManyValues(results, before.isPartial() || (hasDropped && readings.isForOptOut()));
  }
}
