package dev.usagetelemetry.cli.build;

import dev.usagetelemetry.cli.BuiltIn;
import dev.usagetelemetry.cli.NamedProfile;
import dev.usagetelemetry.cli.document.MessageSchema;
import dev.usagetelemetry.cli.document.SchemaHistory;
import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.model.Profile.Rank;
import dev.usagetelemetry.recognize.NamedServer;
import dev.usagetelemetry.report.ReleasedFields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Build step of the collector that writes the JSON Schema of each built-in product, so that the
 * collector checks messages against what the agent can send.
 */
public final class SchemaWriter {

  private SchemaWriter() {}

  /**
   * Writes {@code ID.json} for each product, and their ids into {@code index}. The file {@code
   * components} gets the id and the name of each component, and {@code profiles} what advisories
   * and notices need of each profile.
   *
   * @param arguments the folder to write to
   */
  public static void main(String[] arguments) throws IOException {
    var folder = Files.createDirectories(Path.of(arguments[0]));
    var products = new ArrayList<String>();
    var profiles = JsonNodeFactory.instance.objectNode();
    for (var id : BuiltIn.ids()) {
      var profile = NamedProfile.read(id);
      describe(profile, profiles.putObject(id));
      // A component, such as a connection pool, sends no message of its own, so it needs no schema.
      if (profile.rank() != Rank.COMPONENT) {
        Files.writeString(
            folder.resolve(id + ".json"), SchemaHistory.ofBuiltIn(profile, ReleasedFields.all(id)));
        products.add(id);
      }
    }
    // All servers without a profile that are named by the setting "product" share one schema and
    // one product id.
    var named = NamedServer.of("Named Java server", "1.0");
    Files.writeString(folder.resolve(named.id() + ".json"), MessageSchema.of(named));
    products.add(named.id());
    describe(named, profiles.putObject(named.id()));
    Files.writeString(folder.resolve("index"), String.join("\n", products) + "\n");
    Files.writeString(folder.resolve("profiles"), profiles.toString());
    Files.write(
        folder.resolve("components"),
        BuiltIn.components().stream().map(each -> each.id() + " " + each.product()).toList());
  }

  private static void describe(Profile profile, ObjectNode entry) {
    entry.put("isPlatform", profile.rank() == Rank.FRAMEWORK || profile.rank() == Rank.CONTAINER);
    profile.packages().forEach(entry.putArray("packages")::add);
    profile.header().parts().forEach(entry.putArray("parts")::add);
  }
}
