package dev.usagetelemetry.cli.check;

import dev.usagetelemetry.bytecode.Placement;
import dev.usagetelemetry.bytecode.Placement.Site;
import dev.usagetelemetry.cli.resolve.Finding;
import dev.usagetelemetry.cli.resolve.HookedMethods;
import dev.usagetelemetry.model.Hook;
import java.util.List;
import java.util.Optional;

/** Finds the hooks whose method exists, but would not tell of each call in the source once. */
final class SourceMethodCheck {

  private SourceMethodCheck() {}

  /**
   * What one version has against a hook.
   *
   * @param alternatives the hooks with the same job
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
      // The JVM itself calls "main", so it cannot go past that forwarder.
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
