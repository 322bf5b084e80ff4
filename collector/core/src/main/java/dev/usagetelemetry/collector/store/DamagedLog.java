package dev.usagetelemetry.collector.store;

import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;

/**
 * Finds a selection in a log that no collector reads, and overwrites only that. The log has its
 * messages as plain text, and may be the only copy of the others.
 */
final class DamagedLog {

  /** A JSON object with sections, between bytes that may be anything. */
  private static final Pattern OBJECT =
      Pattern.compile("\\{\"(?:[^{}\\x00-\\x1f]++|\\{[^{}\\x00-\\x1f]*+\\})*+\\}");

  private static final Pattern TEXT = Pattern.compile("[ -~]++");

  private final Selection selection;
  private final boolean hasProduct;

  private DamagedLog(Selection selection, boolean hasProduct) {
    this.selection = selection;
    this.hasProduct = hasProduct;
  }

  /** The bytes of a log, each as one character, without the selection. */
  static String without(Selection selection, String log) {
    var eraser = new DamagedLog(selection, log.contains(selection.product()));
    var rest = new StringBuilder();
    var objects = OBJECT.matcher(log);
    while (objects.find()) {
      if (isMessage(objects.group())) {
        rest.append(eraser.fragments(log.substring(rest.length(), objects.start())));
        rest.append(eraser.message(objects.group()));
      }
    }
    return rest.append(eraser.fragments(log.substring(rest.length()))).toString();
  }

  private static boolean isMessage(String text) {
    try {
      var json = StoredJson.parse(text);
      return json.has("version") || json.has("uptime");
    } catch (JacksonException torn) {
      return false;
    }
  }

  /** The log does not tell which of its products a message is of. */
  private String message(String text) {
    if (!hasProduct
        || !selection.matches(new StoredMessage(selection.product(), new UUID(0, 0), text))) {
      return text;
    }
    var kept = "";
    if (selection instanceof Selection.Fields deleted) {
      var json = StoredJson.parse(text);
      deleted.fields().removeFromMessage(json);
      kept = json.toString();
    }
    return kept + "\0".repeat(text.length() - kept.length());
  }

  /** A part of a message goes if it has a value or a key that is to be deleted. */
  private String fragments(String bytes) {
    var signs = selection.signs();
    return TEXT.matcher(bytes)
        .replaceAll(
            run ->
                signs.stream().anyMatch(run.group()::contains)
                    ? "\0".repeat(run.group().length())
                    : Matcher.quoteReplacement(run.group()));
  }
}
