package dev.usagetelemetry.logging;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Follows an event through the appenders of Log4j 2. It goes to the appenders of its logger's
 * configuration and of each parent, until one is not additive. Each configuration and each appender
 * can have filters, and each use of an appender its own level and filter.
 *
 * <p>Log4j keeps these uses in private fields. Its public list of references lacks the appenders
 * that a program has added.
 */
record Log4j2Audience() implements Audience {

  /** Appenders that pass events on, and the fields that hold those behind them. */
  private static final Map<String, List<String>> FORWARDING =
      Map.of(
          "AsyncAppender", List.of("appenderRefs"),
          "FailoverAppender", List.of("primary", "failoverAppenders"),
          "RewriteAppender", List.of("appenders"),
          "RoutingAppender", List.of("routes"));

  @Override
  public Reach reach(Object logger, String text) throws ReflectiveOperationException {
    var event = new Log4j2Event(logger, text);
    var best = Reach.NOBODY;
    if (event.isDeniedByTheConfiguration()) {
      return best;
    }
    for (@Nullable Object at = Reflected.call(logger, "get");
        at != null && !event.isDeniedBy(at);
        at = Reflected.isTrue(at, "isAdditive") ? Reflected.call(at, "getParent") : null) {
      var uses = Reflected.call(Reflected.field(at, "appenders"), "get");
      best = best.or(best(uses, event));
    }
    return best;
  }

  /** The best of the appenders behind a field's value, whatever Log4j keeps them in. */
  private static Reach best(@Nullable Object behind, Log4j2Event event)
      throws ReflectiveOperationException {
    var best = Reach.NOBODY;
    if (behind instanceof Object[] all) {
      return best(Arrays.asList(all), event);
    } else if (behind instanceof Map<?, ?> byName) {
      return best(byName.values(), event);
    } else if (behind instanceof Collection<?> all) {
      for (var each : all) {
        best = best.or(best(each, event));
      }
    } else if (behind != null && Reflected.has(behind, "getRoutes", 0)) {
      return best(Reflected.call(behind, "getRoutes"), event);
    } else if (behind != null && event.passes(behind)) {
      return ofUse(behind, event);
    }
    return best;
  }

  /** One use of an appender: a control holds it, and a reference or a route names it. */
  private static Reach ofUse(Object use, Log4j2Event event) throws ReflectiveOperationException {
    if (Reflected.has(use, "getAppender", 0)) {
      return ofAppender(Reflected.call(use, "getAppender"), event);
    }
    var name = Reflected.call(use, Reflected.has(use, "getRef", 0) ? "getRef" : "getAppenderRef");
    // A route without a name creates its appender when it needs one.
    return name == null ? Reach.LOG : ofAppender(event.appender(name), event);
  }

  private static Reach ofAppender(@Nullable Object appender, Log4j2Event event)
      throws ReflectiveOperationException {
    if (appender == null
        || !Reflected.isTrue(appender, "isStarted")
        || event.isDeniedBy(appender)) {
      return Reach.NOBODY;
    }
    var behind = FORWARDING.get(appender.getClass().getSimpleName());
    if (behind != null) {
      var best = Reach.NOBODY;
      for (var field : behind) {
        best = best.or(best(Reflected.fieldOrNull(appender, field), event));
      }
      return best;
    }
    return Outlet.ofAppender(appender, event.text());
  }
}
