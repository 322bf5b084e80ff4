package dev.usagetelemetry.collector.advisory;

import dev.usagetelemetry.collector.release.Support;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The advisories and the support status of the software on one node. If any of it could not be
 * checked, the node never counts as unaffected.
 *
 * @param parts the node's product, followed by its components and libraries
 */
public record NodeRisk(List<Part> parts) {

  /**
   * The advisories and the support status of one product, component or library on the node.
   *
   * @param advisories the advisories that affect its version, most severe first
   */
  public record Part(
      RunningVersion running,
      AffectedStatus verdict,
      List<Advisory> advisories,
      Support support,
      @Nullable LocalDate supportEnds) {}

  public AffectedStatus verdict() {
    return parts.stream().map(Part::verdict).reduce(AffectedStatus::and).orElseThrow();
  }

  /**
   * Returns the advisories of the node's product, components and libraries, most severe first. One
   * that affects several of them appears once, with all their packages.
   */
  public List<Advisory> advisories() {
    var byId = new LinkedHashMap<String, Advisory>();
    parts.stream()
        .flatMap(part -> part.advisories().stream())
        .sorted(Advisory.MOST_SEVERE_FIRST)
        .forEachOrdered(each -> byId.merge(each.id(), each, Advisory::withNamesOf));
    return List.copyOf(byId.values());
  }
}
