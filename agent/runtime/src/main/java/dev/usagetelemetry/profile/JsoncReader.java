package dev.usagetelemetry.profile;

import dev.usagetelemetry.profile.Jsonc.Arr;
import dev.usagetelemetry.profile.Jsonc.Bool;
import dev.usagetelemetry.profile.Jsonc.Null;
import dev.usagetelemetry.profile.Jsonc.Num;
import dev.usagetelemetry.profile.Jsonc.Obj;
import dev.usagetelemetry.profile.Jsonc.Str;
import java.util.ArrayList;
import java.util.LinkedHashMap;

/** Parses JSON (RFC 8259) with line and block comments. A duplicate key is an error. */
public final class JsoncReader {

  /**
   * The deepest allowed nesting of JSON values, which keeps a hostile file from exhausting the host
   * application's stack. Real profiles stay below it.
   */
  private static final int MAX_DEPTH = 64;

  private final String text;
  private int at;
  private int line = 1;
  private int depth;

  private JsoncReader(String text) {
    this.text = text;
  }

  public static Jsonc read(String text) throws ProfileException {
    var reader = new JsoncReader(text);
    var value = reader.value();
    reader.skipBlank();
    if (reader.at < reader.text.length()) {
      throw reader.error("expected the end of the file");
    }
    return value;
  }

  private Jsonc value() throws ProfileException {
    skipBlank();
    if (++depth > MAX_DEPTH) {
      throw error("nested too deeply");
    }
    var start = line;
    var value =
        switch (peek()) {
          case '{' -> object(start);
          case '[' -> array(start);
          case '"' -> new Str(start, string());
          case 't' -> word("true", new Bool(start, true));
          case 'f' -> word("false", new Bool(start, false));
          case 'n' -> word("null", new Null(start));
          default -> new Num(start, number());
        };
    depth--;
    return value;
  }

  private Obj object(int start) throws ProfileException {
    var members = new LinkedHashMap<String, Jsonc>();
    at++;
    skipBlank();
    while (peek() != '}') {
      if (peek() != '"') {
        throw error("expected a key in double quotes");
      }
      var key = string();
      skipBlank();
      expect(':');
      if (members.containsKey(key)) {
        throw error("\"" + key + "\" appears twice in one object");
      }
      members.put(key, value());
      separator('}');
    }
    at++;
    return new Obj(start, members);
  }

  private Arr array(int start) throws ProfileException {
    var items = new ArrayList<Jsonc>();
    at++;
    skipBlank();
    while (peek() != ']') {
      items.add(value());
      separator(']');
    }
    at++;
    return new Arr(start, items);
  }

  /**
   * Consumes the comma after a member or an item, unless the closing bracket follows. A trailing
   * comma is an error.
   */
  private void separator(char end) throws ProfileException {
    skipBlank();
    if (peek() != end) {
      expect(',');
      skipBlank();
      if (peek() == end) {
        throw error("a comma with nothing after it");
      }
    }
  }

  private String string() throws ProfileException {
    expect('"');
    var read = new StringBuilder();
    for (var c = next(); c != '"'; c = next()) {
      if (c < ' ') {
        throw error("a control character in a string");
      }
      read.append(c == '\\' ? escaped() : c);
    }
    return read.toString();
  }

  private char escaped() throws ProfileException {
    var c = next();
    return switch (c) {
      case '"', '\\', '/' -> c;
      case 'b' -> '\b';
      case 'f' -> '\f';
      case 'n' -> '\n';
      case 'r' -> '\r';
      case 't' -> '\t';
      case 'u' -> {
        var digits = text.substring(at, Math.min(at + 4, text.length()));
        if (!digits.matches("[0-9A-Fa-f]{4}")) {
          throw error("\\u needs four hexadecimal digits");
        }
        at += 4;
        yield (char) Integer.parseInt(digits, 16);
      }
      default -> throw error("unknown escape in a string");
    };
  }

  /**
   * Parses a JSON number without a regular expression, whose classes premain would load in every
   * JVM (contributing/decisions/0005).
   */
  private String number() throws ProfileException {
    var begin = at;
    if (peek() == '-') {
      at++;
    }
    if (peek() == '0') {
      at++;
      if (isDigit(peek())) {
        throw error("a number cannot start with 0");
      }
    } else if (begin == text.length()) {
      throw error("unexpected end of file");
    } else {
      digits();
    }
    if (peek() == '.') {
      at++;
      digits();
    }
    if (peek() == 'e' || peek() == 'E') {
      at++;
      if (peek() == '+' || peek() == '-') {
        at++;
      }
      digits();
    }
    if (peek() == '.' || peek() == 'e' || peek() == 'E') {
      throw error("not a JSON value");
    }
    return text.substring(begin, at);
  }

  private void digits() throws ProfileException {
    if (!isDigit(peek())) {
      throw error("not a JSON value");
    }
    while (isDigit(peek())) {
      at++;
    }
  }

  private static boolean isDigit(int c) {
    return c >= '0' && c <= '9';
  }

  private Jsonc word(String word, Jsonc value) throws ProfileException {
    if (!text.startsWith(word, at)) {
      throw error("not a JSON value");
    }
    at += word.length();
    return value;
  }

  private void skipBlank() throws ProfileException {
    while (at < text.length()) {
      var c = text.charAt(at);
      if (c == '\n') {
        line++;
        at++;
      } else if (c == ' ' || c == '\t' || c == '\r') {
        at++;
      } else if (text.startsWith("//", at)) {
        var end = text.indexOf('\n', at);
        at = end < 0 ? text.length() : end;
      } else if (text.startsWith("/*", at)) {
        skipBlockComment();
      } else {
        return;
      }
    }
  }

  private void skipBlockComment() throws ProfileException {
    var end = text.indexOf("*/", at + 2);
    if (end < 0) {
      throw error("an unterminated comment");
    }
    for (; at < end + 2; at++) {
      if (text.charAt(at) == '\n') {
        line++;
      }
    }
  }

  private char peek() {
    return at < text.length() ? text.charAt(at) : '\0';
  }

  private char next() throws ProfileException {
    if (at >= text.length()) {
      throw error("an unterminated string");
    }
    return text.charAt(at++);
  }

  private void expect(char expected) throws ProfileException {
    if (peek() != expected || at >= text.length()) {
      throw error("expected \"" + expected + "\"");
    }
    at++;
  }

  private ProfileException error(String problem) {
    return new ProfileException(line, problem);
  }
}
