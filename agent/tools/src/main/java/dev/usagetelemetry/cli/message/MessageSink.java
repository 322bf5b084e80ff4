package dev.usagetelemetry.cli.message;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import dev.usagetelemetry.report.MessageJson;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Prints each received message with indentation, and optionally appends it to a file as one line of
 * JSON.
 */
public final class MessageSink {

  private final PrintWriter out;
  private final @Nullable Path file;

  /**
   * Creates the sink. The file is opened anew for each message, so it can be moved or emptied at
   * any time.
   *
   * @param file the file to append to, or null to print only
   * @throws IOException if the file cannot be written, which is tested before any message comes
   */
  MessageSink(PrintWriter out, @Nullable Path file) throws IOException {
    this.out = out;
    this.file = file;
    append("");
  }

  /**
   * Appends a message to the file, if there is one, and then prints it.
   *
   * @throws IOException if the file cannot be written, in which case nothing is printed
   */
  synchronized void accept(JsonNode message) throws IOException {
    append(message + "\n");
    out.println(indented(message));
    out.flush();
  }

  private void append(String text) throws IOException {
    if (file != null) {
      Files.writeString(file, text, UTF_8, CREATE, APPEND);
    }
  }

  public static String indented(JsonNode message) {
    return MessageJson.indented(message.toString());
  }

  /** Flattens a message into the value of each field, by a key such as {@code cluster.nodeId}. */
  public static Map<String, String> fields(JsonNode message) {
    var fields = new LinkedHashMap<String, String>();
    for (var part : message.properties()) {
      if (part.getValue().isObject()) {
        fields(part.getValue())
            .forEach((key, value) -> fields.put(part.getKey() + "." + key, value));
      } else {
        fields.put(part.getKey(), part.getValue().asString());
      }
    }
    return fields;
  }
}
