package dev.usagetelemetry.cli.document;

import dev.usagetelemetry.cli.BuiltIn;
import dev.usagetelemetry.cli.Command;
import dev.usagetelemetry.cli.ListsOption;
import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.recognize.NamedServer;
import dev.usagetelemetry.settings.BadSetting;
import dev.usagetelemetry.settings.Brand;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;

/** Finds the profile whose documents a user asks for: by its file, its id or its disclosed name. */
final class DocumentedProfile {

  private DocumentedProfile() {}

  /**
   * Fails for a profile that this jar does not report, since the documents would name its vendor.
   */
  static Profile read(Path name, ListsOption lists, PrintWriter remarks)
      throws BadSetting, IOException {
    var typed = name.toString();
    var isExact = Files.isRegularFile(name) || BuiltIn.ids().contains(typed);
    var found = isExact ? typed : BuiltIn.idOfProduct(typed.strip()).orElse(null);
    var named = BuiltIn.named();
    var product = Brand.read().get("product");
    if (found == null
        && named.isEmpty()
        && product != null
        && (typed.strip().equalsIgnoreCase(product) || typed.equals(NamedServer.ID))) {
      // Any version makes the profile declare that field.
      return NamedServer.of(product, "1.0");
    }
    var profile = lists.read(found == null ? typed : found, remarks).profile();
    if (!Brand.includes(named, profile.id())) {
      throw new Command.Failed(
          "this jar reports only " + String.join(", ", named) + ", and not " + profile.id());
    }
    return profile;
  }
}
