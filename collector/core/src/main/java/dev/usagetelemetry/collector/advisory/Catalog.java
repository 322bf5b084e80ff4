package dev.usagetelemetry.collector.advisory;

import dev.usagetelemetry.collector.release.AsOf;
import dev.usagetelemetry.collector.release.Release;
import dev.usagetelemetry.collector.release.ReleasedVersions;
import dev.usagetelemetry.collector.release.Support;
import dev.usagetelemetry.collector.schema.Library;
import dev.usagetelemetry.collector.schema.Products;
import dev.usagetelemetry.notice.UndatedParts;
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

  /**
   * Returns whether a part without dates makes the support of its node unknown. That is false only
   * if the part's makers publish no ends of support, and the user has listed none either.
   */
  public boolean needsDates(String part) {
    return !UndatedParts.contains(Library.shortId(part))
        || (versions != null && versions.hasDatesOf(part));
  }

  /**
   * Returns the support of some parts together on a day. It is ended if any part's has ended, and
   * unknown if a part that {@link #needsDates needs dates} lacks them, or if no part has any.
   */
  public Support supportOf(List<RunningVersion> parts, LocalDate day) {
    return parts.stream()
        .filter(part -> needsDates(part.id()))
        .map(part -> release(part.id(), part.version()).supportOn(day))
        .reduce(Support::and)
        .orElse(Support.UNKNOWN);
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

  /** What holds for one part on a day. */
  public NodeRisk.Part riskOf(RunningVersion part, LocalDate day) {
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
