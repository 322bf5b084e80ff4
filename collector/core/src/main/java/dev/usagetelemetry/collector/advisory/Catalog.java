package dev.usagetelemetry.collector.advisory;

import dev.usagetelemetry.collector.release.AsOf;
import dev.usagetelemetry.collector.release.Release;
import dev.usagetelemetry.collector.release.ReleasedVersions;
import dev.usagetelemetry.collector.schema.Products;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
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

  /** How new the ends of support are; empty if there are none. */
  public Optional<AsOf> supportAsOf() {
    return Optional.ofNullable(versions).flatMap(ReleasedVersions::asOf);
  }

  /** Names each download that should have been renewed by a day, with its file. */
  public void reportStale(LocalDate today, Consumer<String> warnings) {
    Stream.concat(advisories.asOf().stream(), supportAsOf().stream())
        .filter(asOf -> asOf.isStale(today))
        .map(asOf -> "%s is as of %s: download it again".formatted(asOf.source(), asOf.day()))
        .forEach(warnings);
  }

  /**
   * What holds for one node on a day.
   *
   * @param parts its product first
   */
  public NodeRisk riskOf(List<RunningVersion> parts, LocalDate day) {
    return new NodeRisk(parts.stream().map(part -> riskOf(part, day)).toList());
  }

  private NodeRisk.Part riskOf(RunningVersion part, LocalDate day) {
    var findings = new Findings(advisories, part.id(), List.of(part.version()));
    var release = release(part.id(), part.version());
    return new NodeRisk.Part(
        part,
        findings.verdict(part.version()),
        findings.advisories(),
        release.supportOn(day),
        release.supportEnds());
  }
}
