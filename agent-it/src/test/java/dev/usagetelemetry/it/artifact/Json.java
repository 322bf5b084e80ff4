package dev.usagetelemetry.it.artifact;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads JSON with comments. */
public final class Json {

  private static final JsonMapper WITH_COMMENTS =
      JsonMapper.builder().enable(JsonReadFeature.ALLOW_JAVA_COMMENTS).build();

  private static final JsonMapper UNQUOTED =
      JsonMapper.builder()
          .enable(
              JsonReadFeature.ALLOW_UNQUOTED_PROPERTY_NAMES, JsonReadFeature.ALLOW_SINGLE_QUOTES)
          .build();

  private Json() {}

  public static JsonNode file(Path file) throws IOException {
    try (var in = Files.newInputStream(file)) {
      return WITH_COMMENTS.readTree(in);
    }
  }

  /** Reads JSON as one writes it in Java: without quotation marks, or with single ones. */
  public static JsonNode unquoted(String text) {
    return UNQUOTED.readTree(text);
  }
}
