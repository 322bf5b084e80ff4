package dev.usagetelemetry.expression;

import dev.usagetelemetry.model.Expr.Function;
import dev.usagetelemetry.reflect.Comparing;
import dev.usagetelemetry.reflect.ManyValues;
import dev.usagetelemetry.reflect.Numbers;
import dev.usagetelemetry.reflect.ReadingFailed;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

final class Aggregates {

  private Aggregates() {}

  static @Nullable Object of(Function function, List<Object> operands, Elements elements) {
    return switch (function) {
      case COUNT -> count(operands, elements);
      case SUM, MIN, MAX -> number(function, spread(operands, elements));
      case FIRST -> {
        var items = spread(operands, elements);
        yield items.isEmpty() ? null : items.get(0);
      }
      case UNION -> new ManyValues(spread(operands, elements));
      case DISTINCT -> new ManyValues(distinct(spread(operands, elements)));
      case SIMPLENAME -> simpleName(operands.get(0));
    };
  }

  private static @Nullable Long count(List<Object> operands, Elements elements) {
    var total = 0L;
    for (var operand : operands) {
      var count = elements.count(operand);
      if (count == null) {
        return null;
      }
      total += count;
    }
    return total;
  }

  /**
   * Computes the sum, minimum or maximum of whole numbers. Without items, the sum is 0 and the
   * others are null.
   */
  private static @Nullable Long number(Function function, List<Object> items) {
    @Nullable Long result = function == Function.SUM ? (Long) 0L : null;
    for (var item : items) {
      var number = Numbers.of(item);
      if (number != null) {
        var next = Numbers.toLongExact(number);
        if (result == null) {
          result = next;
        } else if (function == Function.SUM) {
          result = Numbers.sum(result, next, false);
        } else {
          result = function == Function.MIN ? Math.min(result, next) : Math.max(result, next);
        }
      } else {
        throw ReadingFailed.wrongType(item, "a number");
      }
    }
    return result;
  }

  private static List<Object> spread(List<Object> operands, Elements elements) {
    var items = new ArrayList<Object>();
    for (var operand : operands) {
      var inner = elements.of(operand);
      var more = inner == null ? List.of(operand) : inner;
      // Limit the size: thirty named expressions that each double the previous list would fill the
      // host application's heap.
      Elements.checkLimits(items.size() + more.size());
      items.addAll(more);
    }
    return items;
  }

  private static List<Object> distinct(List<Object> items) {
    var byText = new LinkedHashMap<String, Object>();
    for (var item : items) {
      ReadingFailed.throwIfCancelled();
      byText.putIfAbsent(Comparing.text(item), item);
    }
    return new ArrayList<>(byText.values());
  }

  private static Object simpleName(Object operand) {
    if (!(operand instanceof ManyValues many)) {
      return operand.getClass().getSimpleName();
    }
    var names = new ArrayList<Object>();
    for (var item : many.items()) {
      names.add(item.getClass().getSimpleName());
    }
    return new ManyValues(names);
  }
}
