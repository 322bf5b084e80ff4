package dev.usagetelemetry.collector.cli;

import dev.usagetelemetry.collector.advisory.Advisories;
import dev.usagetelemetry.collector.advisory.Advisories.Source;
import dev.usagetelemetry.collector.advisory.Catalog;
import dev.usagetelemetry.collector.notice.NoticeDocuments;
import dev.usagetelemetry.collector.release.ReleasedVersions;
import dev.usagetelemetry.collector.schema.Products;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options {@code --versions} and {@code --advisories}. */
final class ReleaseOptions {

  @Option(
      names = "--versions",
      paramLabel = "FILE",
      description =
          "Versions or release lines, as in \"kafka 4.4.0\" or \"tomcat 8.5\", or JSON from"
              + " endoflife.date. Repeatable. Others show as \"other\", except in your own fleet.")
  private List<Path> versions = new ArrayList<>();

  @Option(
      names = "--advisories",
      paramLabel = "[PRODUCT=]PATH",
      converter = AdvisorySource.class,
      description =
          "Advisories in OSV's format: a file, a folder or a zip, such as OSV's export for Maven."
              + " Name a product for records that name no package. Repeatable.")
  private List<Source> advisories = new ArrayList<>();

  static final class AdvisorySource implements ITypeConverter<Source> {
    @Override
    public Source convert(String typed) {
      var parts = typed.split("=", 2);
      if (Stream.of(parts).anyMatch(String::isBlank)) {
        throw new TypeConversionException(
            "name a path, or a product and a path, as in tomcat=osv/tomcat");
      } else if (parts.length < 2 || new File(typed).exists()) {
        return new Source(null, new TypedPath().convert(typed));
      }
      return new Source(parts[0], new TypedPath().convert(parts[1]));
    }
  }

  static NoticeDocuments notices(Catalog catalog, Products products) {
    return NoticeDocuments.of(
        products, catalog, LocalDate.now(Clock.systemUTC()), ReleaseOptions::warn);
  }

  Catalog read(Products products) throws IOException {
    var clock = Clock.systemUTC();
    var catalog =
        Catalog.read(versions, advisories, products, clock.instant(), ReleaseOptions::warn);
    catalog.reportStale(LocalDate.now(clock), ReleaseOptions::warn);
    return catalog;
  }

  /**
   * Returns the version lists, reloaded when a file changes. The value is empty if no list was
   * given.
   */
  Reloaded<Optional<ReleasedVersions>> versions(Supplier<Products> products, MeterRegistry metrics)
      throws IOException {
    return new Reloaded<>(
        "versions",
        versions,
        metrics,
        (before, warnings) -> {
          if (versions.isEmpty()) {
            return Optional.empty();
          }
          var now = ReleasedVersions.in(versions, products.get(), warnings);
          if (before != null) {
            now.requireNoneEmptiedSince(before.orElseThrow());
          }
          return Optional.of(now);
        });
  }

  Reloaded<Advisories> advisories(Supplier<Products> products, MeterRegistry metrics)
      throws IOException {
    return new Reloaded<>(
        "advisories",
        advisories.stream().map(Source::path).distinct().toList(),
        metrics,
        (before, warnings) -> {
          var now =
              Advisories.in(advisories, products.get(), Clock.systemUTC().instant(), warnings);
          if (before != null) {
            now.requireNoneEmptiedSince(before);
          }
          return now;
        });
  }

  static void warn(String line) {
    LoggerFactory.getLogger(Advisories.class).warn(line);
  }
}
