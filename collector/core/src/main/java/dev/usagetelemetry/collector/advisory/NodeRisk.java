package dev.usagetelemetry.collector.advisory;

import dev.usagetelemetry.collector.release.Support;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What is known of each part of one node. A part that could not be checked never lets the node
 * count as unaffected.
 *
 * @param parts its product, and then its components and libraries
 */
public record NodeRisk(List<Part> parts) {

  /**
   * What is known of one part.
   *
   * @param advisories that affect its version, the most severe first
   */
  public record Part(
      RunningVersion running,
      Verdict verdict,
      List<Advisory> advisories,
      Support support,
      @Nullable LocalDate supportEnds) {}

  public Verdict verdict() {
    return parts.stream().map(Part::verdict).reduce(Verdict::and).orElseThrow();
  }

  /** Each id once, with the packages of every part that it affects; the most severe first. */
  public List<Advisory> advisories() {
    var byId = new LinkedHashMap<String, Advisory>();
    parts.stream()
        .flatMap(part -> part.advisories().stream())
        .sorted(Advisory.MOST_SEVERE_FIRST)
        .forEachOrdered(each -> byId.merge(each.id(), each, Advisory::withNamesOf));
    return List.copyOf(byId.values());
  }
}
