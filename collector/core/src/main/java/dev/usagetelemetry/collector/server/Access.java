package dev.usagetelemetry.collector.server;

import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The secrets that control who may read the page and who may send messages.
 *
 * @param password the readers' password; null if anybody may read
 * @param token the senders' token; null if anybody may send
 * @param oldToken the previous token, which is still accepted during a rotation; null if none
 */
public record Access(@Nullable Secret password, @Nullable Secret token, @Nullable Secret oldToken) {
  public static final String PASSWORD = "COLLECTOR_PAGE_PASSWORD";
  public static final String TOKEN = "COLLECTOR_SENDER_TOKEN";

  /**
   * The environment variable for the previous sender token. It is a variable of its own, because a
   * token may contain any separator.
   */
  public static final String OLD_TOKEN = "COLLECTOR_OLD_SENDER_TOKEN";

  /**
   * Reads the page's password and the senders' tokens from environment variables.
   *
   * @throws IllegalArgumentException if one is unusable, such as an empty value, a token that is
   *     not ASCII, or a token that equals the password
   */
  public static Access of(Map<String, String> variables) {
    var password = read(variables, PASSWORD);
    var token = token(variables, TOKEN, password);
    var oldToken = token(variables, OLD_TOKEN, password);
    if (oldToken != null && token == null) {
      throw new IllegalArgumentException(OLD_TOKEN + " needs the new token in " + TOKEN);
    }
    return new Access(password.map(Secret::new).orElse(null), token, oldToken);
  }

  public Access withPassword(String text) {
    return new Access(new Secret(text), token, oldToken);
  }

  private static @Nullable Secret token(
      Map<String, String> variables, String name, Optional<String> password) {
    var token = read(variables, name);
    if (password.isPresent() && password.equals(token)) {
      throw new IllegalArgumentException(
          PASSWORD + " and " + name + " must differ, or every sender could read the page");
    }
    if (token.isPresent() && !token.get().matches("[ -~]+")) {
      throw new IllegalArgumentException(
          name + " must be one line of ASCII, since it is sent in a header field");
    }
    return token.map(Secret::new).orElse(null);
  }

  /**
   * Returns a variable's trimmed value, or empty if it is not set. A secret from a file often ends
   * with a line break. Fails for a blank value, or one that the locale could not decode.
   */
  private static Optional<String> read(Map<String, String> variables, String name) {
    var value = Optional.ofNullable(variables.get(name)).map(String::strip);
    if (value.filter(String::isEmpty).isPresent()) {
      throw new IllegalArgumentException(name + " is empty: give it a value, or do not set it");
    }
    if (value.filter(text -> text.contains("\ufffd")).isPresent()) {
      throw new IllegalArgumentException(
          name + " has a character that this locale lacks: use ASCII, or set LC_ALL=C.UTF-8");
    }
    return value;
  }
}
