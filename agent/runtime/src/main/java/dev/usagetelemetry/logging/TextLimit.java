package dev.usagetelemetry.logging;

import java.util.regex.Pattern;

/**
 * Whether an appender's layout cuts a text. HBase's stock configuration writes the last 1,000
 * characters of each, and nobody has seen a message of which only the end is in the log.
 */
final class TextLimit {

  /** The message in a pattern, with its greatest width: {@code %-5.1000m} or {@code %.-80msg}. */
  private static final Pattern MESSAGE =
      Pattern.compile("%-?\\d*\\.-?(\\d{1,9})(?:message|msg|m)(?![a-zA-Z])");

  private TextLimit() {}

  static boolean cuts(Object appender, Object text) throws ReflectiveOperationException {
    for (var layout : new String[] {"getLayout", "getEncoder"}) {
      for (var pattern : new String[] {"getConversionPattern", "getPattern"}) {
        var used = Reflected.has(appender, layout, 0) ? Reflected.call(appender, layout) : null;
        if (used != null && Reflected.has(used, pattern, 0)) {
          var message = MESSAGE.matcher(String.valueOf(Reflected.call(used, pattern)));
          return message.find()
              && Integer.parseInt(message.group(1)) < String.valueOf(text).length();
        }
      }
    }
    return false;
  }
}
