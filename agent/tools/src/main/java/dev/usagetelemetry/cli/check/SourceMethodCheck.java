package dev.usagetelemetry.cli.check;

import dev.usagetelemetry.bytecode.Placement;
import dev.usagetelemetry.bytecode.Placement.Site;
import dev.usagetelemetry.cli.resolve.Finding;
import dev.usagetelemetry.cli.resolve.HookedMethods;
import dev.usagetelemetry.model.Hook;
import java.util.List;
import java.util.Optional;

/**
 * Finds hooks whose method exists, but which would not fire exactly once for each call in the
 * source code. That happens with methods that a compiler generates, and with overloads that call
 * each other.
 */
final class SourceMethodCheck {

  private SourceMethodCheck() {}

  /**
   * Returns an error if a hook cannot be placed in this version of the server, or a note if it
   * would not fire exactly once for each call. Either may suggest another method to hook.
   *
   * @param alternatives the other hooks of the same capture; if one of them already hooks that
   *     other method, the result is empty
   */
  static Optional<Finding> finding(
      String where, Hook hook, List<Hook> alternatives, HookedMethods version) {
    var place = hook.describe() + ": ";
    if (version.placementOf(hook) instanceof Placement.Refused refused) {
      return Optional.of(Finding.error(where, place + refused.advice(hook.point())))
          .filter(any -> !isCovered(refused, alternatives));
    }
    var exact = version.onceForEachCall(hook);
    if (exact instanceof Placement.Refused refused) {
      // A generated "main" is fine to hook, because the JVM's own call always goes through it.
      return Optional.of(Finding.note(where, place + refused.advice(hook.point())))
          .filter(any -> !isCovered(refused, alternatives) && !hook.method().equals("main"));
    }
    return hook.counts() && exact instanceof Placement.At at && callEachOther(at.sites())
        ? Optional.of(
            Finding.note(
                where,
                place
                    + "one overload calls another, and both count: name the parameters of the one"
                    + " that does the work"))
        : Optional.empty();
  }

  private static boolean isCovered(Placement.Refused refused, List<Hook> alternatives) {
    var instead = refused.instead();
    return instead != null && alternatives.stream().anyMatch(instead::isNamedBy);
  }

  private static boolean callEachOther(List<Site> sites) {
    return sites.stream()
        .anyMatch(
            caller ->
                sites.stream()
                    .filter(
                        other -> !other.equals(caller) && !other.declared().name().isConstructor())
                    .anyMatch(other -> caller.body().calls().contains(other.declared().name())));
  }
}
