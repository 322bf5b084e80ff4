package dev.usagetelemetry.cli;

import dev.usagetelemetry.cli.document.Processing;
import dev.usagetelemetry.cli.document.VendorFacts;
import dev.usagetelemetry.model.Profile.Rank;
import dev.usagetelemetry.settings.BadSetting;
import dev.usagetelemetry.settings.Brand;
import java.io.IOException;
import java.util.jar.Attributes;
import java.util.jar.JarFile;

/**
 * Prints this build's version and commit. For each product that the jar was branded for, it also
 * prints the fingerprint of the fields that may be sent.
 */
@picocli.CommandLine.Command(name = "version", description = "Shows the version and the commit.")
final class VersionCommand extends Command {

  @Override
  public Integer call() throws BadSetting {
    // Open the jar directly, because this code's class loader cannot find the manifest as a
    // resource.
    try (var jar = new JarFile(OwnJar.path().toFile())) {
      var manifest = jar.getManifest().getMainAttributes();
      out()
          .printf(
              "%s %s (%s)%n",
              manifest.getValue(Attributes.Name.IMPLEMENTATION_TITLE),
              manifest.getValue(Attributes.Name.IMPLEMENTATION_VERSION),
              manifest.getValue("Implementation-Revision"));
    } catch (IOException unreadable) {
      throw new Failed("the jar's manifest cannot be read", unreadable);
    }
    for (var id : Brand.productsOf(Brand.read())) {
      var profile = NamedProfile.read(id);
      if (profile.rank() != Rank.COMPONENT) {
        var processing = Processing.of(profile, VendorFacts.NONE);
        out().printf("%s: fields %s%n", processing.product(), processing.fields().name());
      }
    }
    return SUCCESS;
  }
}
