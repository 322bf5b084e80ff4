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

/** Prints messages, indented, and appends them to a file, one per line. */
public final class MessageSink {

  private final PrintWriter out;
  private final @Nullable Path file;

  /**
   * Does not keep the file open: it may be moved away or emptied between two messages.
   *
   * @param file null for the console only
   * @throws IOException if the file cannot be written, better now than at the first message
   */
  MessageSink(PrintWriter out, @Nullable Path file) throws IOException {
    this.out = out;
    this.file = file;
    append("");
  }

  /**
   * Writes one message. Thread-safe.
   *
   * @throws IOException if it could not be appended to the file; then it is not printed either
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

  /** A message as the agent's log shows it. */
  public static String indented(JsonNode message) {
    return MessageJson.indented(message.toString());
  }

  /** The value of each field, by its key with its section. */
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
