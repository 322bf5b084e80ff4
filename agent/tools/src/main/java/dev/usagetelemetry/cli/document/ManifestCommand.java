package dev.usagetelemetry.cli.document;

import dev.usagetelemetry.cli.Command;
import dev.usagetelemetry.cli.Documents;
import dev.usagetelemetry.cli.ListsOption;
import dev.usagetelemetry.settings.BadSetting;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Describes the jar's network connections for security scanners, or its opt-out for the toptout
 * catalog.
 */
@picocli.CommandLine.Command(
    name = "manifest",
    description = "Lists the jar's network services for scanners.")
public final class ManifestCommand extends Command {

  enum Format {
    CYCLONEDX,
    TOPTOUT;

    @Override
    public String toString() {
      return word(this);
    }
  }

  @Parameters(
      paramLabel = "PROFILE",
      description = "The id of a profile in this jar, such as kafka, or a file.")
  private Path profile;

  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      defaultValue = "cyclonedx",
      description = {
        "cyclonedx: the services section of a bill of materials (default)",
        "toptout: an entry for the toptout catalog of opt-outs"
      })
  private Format format;

  @Mixin private ListsOption lists;

  @Override
  public Integer call() throws BadSetting, IOException {
    var processing =
        Processing.of(DocumentedProfile.read(profile, lists, err()), VendorFacts.ofThisJar());
    out()
        .print(
            format == Format.TOPTOUT
                ? Documents.write("toptout.json", processing)
                : services(List.of(processing)));
    return SUCCESS;
  }

  /**
   * Returns a CycloneDX 1.6 bill of materials with one network service for each product that has an
   * endpoint.
   */
  public static String services(List<Processing> processings) {
    var services = processings.stream().filter(each -> !each.endpoint().isEmpty()).toList();
    return Documents.write("services.json", Map.of("services", services));
  }
}
