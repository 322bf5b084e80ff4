package dev.usagetelemetry.collector.advisory;

import static java.util.Objects.requireNonNullElse;

import dev.usagetelemetry.collector.release.Release;
import dev.usagetelemetry.collector.release.ReleasedVersions;
import dev.usagetelemetry.collector.schema.Products;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * All that the files of versions and of advisories say. It never changes.
 *
 * @param versions null if there is no list
 */
public record Catalog(@Nullable ReleasedVersions versions, Advisories advisories) {

  /**
   * Reads the files.
   *
   * @throws IOException with one line that names a broken file and the cause
   */
  public static Catalog read(
      List<Path> versionFiles,
      List<Advisories.Source> sources,
      Products products,
      Instant now,
      Consumer<String> warnings)
      throws IOException {
    return new Catalog(
        versionFiles.isEmpty() ? null : ReleasedVersions.in(versionFiles, products),
        Advisories.in(sources, products, now, warnings));
  }

  /** What the lists know about a version or its line, under the name that is given. */
  public Release release(String product, String version) {
    return versions == null ? Release.unlisted(version) : versions.about(product, version);
  }

  /**
   * What holds for one node on a day.
   *
   * @param components their versions, by their keys in a message
   */
  public NodeRisk riskOf(
      String product, @Nullable String version, Map<String, String> components, LocalDate day) {
    var parts = new ArrayList<>(List.of(part(product, version, day)));
    var verdict = parts.get(0).verdict();
    for (var component : new TreeMap<>(components).entrySet()) {
      var part = part(Products.idOfComponent(component.getKey()), component.getValue(), day);
      parts.add(part);
      if (advisories.of(part.id()).isPresent()) {
        verdict = verdict.and(part.verdict());
      }
    }
    return new NodeRisk(List.copyOf(parts), verdict);
  }

  private NodeRisk.Part part(String id, @Nullable String version, LocalDate day) {
    var text = requireNonNullElse(version, "");
    var findings = new Findings(advisories, id, List.of(text));
    var release = release(id, text);
    return new NodeRisk.Part(
        id,
        version,
        findings.verdict(text),
        findings.advisories(),
        release.supportOn(day),
        release.supportEnds());
  }
}
