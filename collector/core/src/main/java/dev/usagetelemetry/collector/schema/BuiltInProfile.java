package dev.usagetelemetry.collector.schema;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.json.JsonMapper;

/**
 * What the build has taken from a built-in profile, also from one that has no schema.
 *
 * @param packages their URLs
 * @param parts the ids of the products that it says it may contain
 * @param isPlatform whether it is a framework or a container
 */
public record BuiltInProfile(List<String> packages, List<String> parts, boolean isPlatform) {

  /** All of them, by id. */
  public static Map<String, BuiltInProfile> all() {
    try {
      return JsonMapper.shared()
          .readerForMapOf(BuiltInProfile.class)
          .readValue(Products.resource("/schemas/profiles"));
    } catch (IOException damagedJar) {
      throw new UncheckedIOException(damagedJar);
    }
  }
}
