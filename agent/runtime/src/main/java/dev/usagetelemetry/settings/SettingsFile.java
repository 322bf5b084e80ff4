package dev.usagetelemetry.settings;

import dev.usagetelemetry.file.NamedFile;
import dev.usagetelemetry.file.UnusableFile;
import dev.usagetelemetry.settings.Statement.Authority;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads a properties file as people type it: the format of {@link java.util.Properties}, but a
 * Windows path stays a path, only letters and digits matter in a key, and each problem has a line
 * number.
 */
final class SettingsFile {

  /** All settings together need far less, so a larger file is not a settings file. */
  private static final int MAX_FILE_BYTES = 64 * 1024;

  private final File file;
  private final Origin.Kind kind;
  private final String[] keys;
  private final Authority authority;

  private SettingsFile(File file, Origin.Kind kind, String[] keys, Authority authority) {
    this.file = file;
    this.kind = kind;
    this.keys = keys;
    this.authority = authority;
  }

  /**
   * Reads the settings in a file, in their order.
   *
   * @param named the setting that names the file
   * @param keys the keys that the file may have
   * @throws BadSetting if the file cannot be read or a line is invalid
   */
  static List<Statement> read(Statement named, Origin.Kind kind, String[] keys) throws BadSetting {
    try {
      File file = new File(named.value());
      String text = NamedFile.text(file, MAX_FILE_BYTES);
      if (text.isBlank() && named.authority() == Authority.VALUE_ONLY) {
        // Refuse an empty defaults file: it may have lost a distribution's line that requires an
        // opt-in.
        throw new UnusableFile("is empty");
      }
      return new SettingsFile(file, kind, keys, named.authority())
          .statements(text.replace("\r\n", "\n").replace('\r', '\n').split("\n", -1));
    } catch (UnusableFile unusable) {
      throw named.bad("names a file that ".concat(unusable.problem()));
    }
  }

  /** Parses the settings in a vendor's jar into their values by key. */
  static Map<String, String> read(byte[] brand) throws BadSetting {
    String[] lines = new String(brand, StandardCharsets.UTF_8).split("\n", -1);
    String others = " " + Brand.PROFILES_OF_THE_BRAND + " " + Brand.SUPPORT_ENDS;
    String[] keys = String.join(" ", Key.ALL).concat(others).split(" ", -1);
    Map<String, String> values = new HashMap<>();
    SettingsFile file =
        new SettingsFile(
            new File(Brand.RESOURCE), Origin.Kind.VENDORS_JAR, keys, Authority.VALUE_ONLY);
    for (Statement each : file.statements(lines)) {
      values.put(each.key(), each.value());
    }
    return values;
  }

  private List<Statement> statements(String[] lines) throws BadSetting {
    List<Statement> statements = new ArrayList<>();
    for (int i = 0; i < lines.length; i++) {
      int first = i;
      String line = lines[i].stripLeading();
      if (line.isEmpty() || line.charAt(0) == '#' || line.charAt(0) == '!') {
        continue;
      }
      while (i + 1 < lines.length && endsWithBackslash(line)) {
        String next = lines[++i].stripLeading();
        requireOneSetting(line, next, first + 1, i + 1);
        line = line.substring(0, line.length() - 1) + next;
      }
      statements.add(setting(line, first + 1));
    }
    return statements;
  }

  private Statement setting(String line, int number) throws BadSetting {
    String typed = line.substring(0, endOfKey(line));
    String key = TypedKeys.named(typed, keys);
    if (key == null) {
      throw new BadSetting(TypedKeys.shown(typed), origin(number), TypedKeys.unknown(typed, keys));
    }
    try {
      return new Statement(
          key, unescaped(withoutComment(key, valueIn(line))), origin(number), authority);
    } catch (NumberFormatException | StringIndexOutOfBoundsException noDigits) {
      throw new BadSetting(key, origin(number), "has a malformed \\u escape");
    }
  }

  /**
   * Cuts off a trailing comment such as {@code " # note"}. Nothing is cut from a setting about
   * consent or privacy, from {@code headers} and {@code rotation}, or in a vendor's jar, since that
   * could change the meaning.
   */
  private String withoutComment(String key, String value) {
    boolean keepsComment =
        value.indexOf('#') < 0
            || kind == Origin.Kind.VENDORS_JAR
            || TypedKeys.isAboutConsent(key)
            || key.equals(Key.HEADERS)
            || key.equals(Key.ROTATION);
    return keepsComment ? value : value.replaceFirst("\\s+#+(\\s.*)?$", "");
  }

  private Origin origin(int line) {
    return new Origin(kind, file.getName(), line, false);
  }

  /**
   * Throws if joining a line that ends with a backslash to the next line may hide a setting or an
   * opt-out: the backslash may belong to a folder such as {@code D:\logs\}. A key without "=" or
   * ":" may be continued text, so it counts only if it is about consent, as a bare {@code optout}
   * is.
   */
  private void requireOneSetting(String line, String next, int number, int hidden)
      throws BadSetting {
    int end = endOfKey(next);
    String key = TypedKeys.named(next.substring(0, end), keys);
    boolean isSetting =
        key != null
            && (TypedKeys.isAboutConsent(key)
                || next.substring(end).stripLeading().matches("[=:].*"));
    // Also refuse a line that may be an opt-out in any other form, such as "export optout=1".
    boolean mayOptOut = next.replaceAll("[^A-Za-z]", "").matches("(?i).*(optout|donottrack).*");
    if (isSetting || mayOptOut || (!next.isEmpty() && isWindowsPath(valueIn(line)))) {
      throw new BadSetting(
          TypedKeys.shown(line.substring(0, endOfKey(line))),
          origin(number),
          "ends with a backslash, which hides line " + hidden + "; write D:/logs for D:\\logs\\");
    }
  }

  private static String valueIn(String line) {
    String value = line.substring(endOfKey(line)).stripLeading();
    return value.matches("(?s)[=:].*") ? value.substring(1).stripLeading() : value;
  }

  /** Returns whether the line ends with an odd number of backslashes, and so is continued. */
  private static boolean endsWithBackslash(String line) {
    int from = line.length();
    while (from > 0 && line.charAt(from - 1) == '\\') {
      from--;
    }
    return (line.length() - from) % 2 == 1;
  }

  private static int endOfKey(String line) {
    int end = 0;
    while (end < line.length() && "=: \t\f".indexOf(line.charAt(end)) < 0) {
      end += line.charAt(end) == '\\' ? 2 : 1;
    }
    return Math.min(end, line.length());
  }

  /**
   * Returns whether a value is an absolute Windows path whose backslashes are not doubled, and so
   * must not be read as escapes.
   */
  private static boolean isWindowsPath(String value) {
    return value.matches("(?s)\\W?([A-Za-z]:\\\\|\\\\\\\\[^\\\\]+\\\\)([^\\\\].*)?");
  }

  private static String unescaped(String text) {
    if (text.indexOf('\\') < 0 || isWindowsPath(text)) {
      return text;
    }
    StringBuilder plain = new StringBuilder();
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c != '\\' || i + 1 == text.length()) {
        plain.append(c);
        continue;
      }
      char escaped = text.charAt(++i);
      switch (escaped) {
        case 't' -> plain.append('\t');
        case 'n' -> plain.append('\n');
        case 'r' -> plain.append('\r');
        case 'f' -> plain.append('\f');
        case 'u' -> {
          plain.append((char) Integer.parseInt(text.substring(i + 1, i + 5), 16));
          i += 4;
        }
        // Before a letter or digit that is no escape sequence, the backslash is meant literally and
        // stays.
        default -> plain.append(Character.isLetterOrDigit(escaped) ? "\\" : "").append(escaped);
      }
    }
    return plain.toString();
  }
}
