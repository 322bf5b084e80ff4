package dev.usagetelemetry.collector.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.usagetelemetry.collector.schema.BuiltInProfile;
import dev.usagetelemetry.collector.schema.BuiltIns;
import java.io.IOException;
import java.util.TreeMap;
import tools.jackson.databind.json.JsonMapper;

/** Reads the data about built-in products that the build has put into the jar. */
public final class BundledSchemas {

  private BundledSchemas() {}

  public static BuiltIns read() throws IOException {
    var schemas = new TreeMap<String, String>();
    for (var id : resource("index").lines().toList()) {
      schemas.put(id, resource(id + ".json"));
    }
    var components = new TreeMap<String, String>();
    for (var line : resource("components").lines().toList()) {
      var idAndName = line.split(" ", 2);
      components.put(idAndName[0], idAndName[1]);
    }
    return new BuiltIns(
        schemas,
        components,
        JsonMapper.shared().readerForMapOf(BuiltInProfile.class).readValue(resource("profiles")));
  }

  private static String resource(String name) throws IOException {
    try (var in =
        requireNonNull(BundledSchemas.class.getResourceAsStream("/schemas/" + name), name)) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }
}
