package dev.usagetelemetry.collector.advisory;

import dev.usagetelemetry.collector.release.Support;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The advisories and the support status of the software on one node.
 *
 * @param parts the node's product, followed by its components and libraries
 */
public record NodeRisk(List<Part> parts) {

  /**
   * The advisories that affect one product, component or library on the node, most severe first,
   * and its support status.
   *
   * @param isFullyChecked false if further advisories may affect it
   */
  public record Part(
      RunningVersion running,
      AffectedStatus verdict,
      boolean isFullyChecked,
      List<Advisory> advisories,
      Support support,
      @Nullable LocalDate supportEnds) {}

  public AffectedStatus verdict() {
    return parts.stream().map(Part::verdict).reduce(AffectedStatus::and).orElseThrow();
  }

  /**
   * Returns the advisories of all software on the node, most severe first. Each appears once, with
   * all affected packages.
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
