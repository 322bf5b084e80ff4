package dev.usagetelemetry.expression;

import dev.usagetelemetry.reflect.ManyValues;
import dev.usagetelemetry.reflect.Members;
import dev.usagetelemetry.reflect.ReadingFailed;
import dev.usagetelemetry.reflect.Unwrapping;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

final class ElementSteps {

  private final Members members;
  private final Elements elements;

  ElementSteps(Members members, Elements elements) {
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
      return items == null ? null : opened(items);
    }
    var flat = new ArrayList<Object>();
    var containers = new ArrayList<Object>();
    for (var item : many.items()) {
      ReadingFailed.throwIfCancelled();
      var inner = elements.of(item);
      if (inner != null) {
        containers.add(item);
        Elements.checkLimits(flat.size() + inner.size());
        flat.addAll(opened(inner).items());
      }
    }
    return many(many.items(), containers) == null ? null : new ManyValues(flat);
  }

  private ManyValues opened(List<Object> items) {
    var open = new ArrayList<Object>();
    for (var item : items) {
      var inside = Unwrapping.unwrap(item, members);
      if (inside != null) {
        open.add(inside);
      }
    }
    return new ManyValues(open);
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
    return many(many.items(), results);
  }

  /**
   * Wraps the results of reading a member from several values. Returns null if there were values
   * but none had a result, as when this server version lacks the member: an empty list would count
   * as a false zero.
   */
  private static @Nullable ManyValues many(List<Object> before, List<Object> after) {
    return after.isEmpty() && !before.isEmpty() ? null : new ManyValues(after);
  }
}
