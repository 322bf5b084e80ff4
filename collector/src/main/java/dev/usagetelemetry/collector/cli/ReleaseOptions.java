package dev.usagetelemetry.collector.cli;

import dev.usagetelemetry.collector.advisory.Advisories;
import dev.usagetelemetry.collector.advisory.Advisories.Source;
import dev.usagetelemetry.collector.figures.days.PublicationPolicy;
import dev.usagetelemetry.collector.notice.NoticeDocuments;
import dev.usagetelemetry.collector.release.ReleasedVersions;
import dev.usagetelemetry.collector.schema.Products;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** What is known about the releases of products. */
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
      paramLabel = "PRODUCT=PATH",
      converter = AdvisorySource.class,
      description = "A file or a folder with the product's advisories in OSV's format. Repeatable.")
  private List<Source> advisories = new ArrayList<>();

  /** Reads the value of {@code --advisories}. */
  static final class AdvisorySource implements ITypeConverter<Source> {
    @Override
    public Source convert(String typed) {
      var parts = typed.split("=", 2);
      if (parts.length < 2 || parts[0].isBlank() || parts[1].isBlank()) {
        throw new TypeConversionException("name the product and the path, as in tomcat=osv/tomcat");
      }
      return new Source(parts[0], new TypedPath().convert(parts[1]));
    }
  }

  /**
   * What the files say.
   *
   * @param versions null if there is no list
   */
  record Lists(@Nullable ReleasedVersions versions, Advisories advisories) {

    /** Those that a page is made with. */
    static Lists of(PublicationPolicy policy) {
      return new Lists(policy.versions(), policy.advisories());
    }

    /** The notices by the id of their product. */
    Map<String, String> notices(Products products) {
      var today = LocalDate.now(Clock.systemUTC());
      return NoticeDocuments.of(products, versions, advisories, today, ReleaseOptions::warn);
    }
  }

  Lists read(Products products) throws IOException {
    return new Lists(
        versions.isEmpty() ? null : ReleasedVersions.in(versions, products),
        Advisories.in(advisories, products, Clock.systemUTC().instant(), ReleaseOptions::warn));
  }

  private static void warn(String line) {
    LoggerFactory.getLogger(Advisories.class).warn(line);
  }
}
