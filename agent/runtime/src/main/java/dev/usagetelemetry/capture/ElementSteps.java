package dev.usagetelemetry.capture;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Applies {@code [*]} and the steps after it to one value or to several. */
final class ElementSteps {

  private final Members members;
  private final Elements elements;

  ElementSteps(Members members, Elements elements) {
    this.members = members;
    this.elements = elements;
  }

  /** One step of a path. */
  interface Step {
    @Nullable Object take(Object from);
  }

  /** {@code [*]}: the elements; after another {@code [*]}, the elements of each. */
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

  /** A step from one value, or from each of several. */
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
   * The results of a step for several values. If there are none, this version of the server does
   * not have that member. The result is then absent, since a count or a sum would invent a zero.
   */
  private static @Nullable ManyValues many(List<Object> before, List<Object> after) {
    return after.isEmpty() && !before.isEmpty() ? null : new ManyValues(after);
  }
}
