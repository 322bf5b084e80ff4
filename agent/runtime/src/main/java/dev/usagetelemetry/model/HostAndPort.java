package dev.usagetelemetry.model;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The host and port of a URL, even if the host has an underscore, such as {@code squid_proxy} in a
 * container network. {@link URI} finds no host then.
 *
 * @param host as the URL has it, an IPv6 address in brackets
 * @param port -1 if the URL has none
 * @param userInfo {@code user:password}, still encoded; null if there is none
 */
public record HostAndPort(String host, int port, @Nullable String userInfo) {

  /** The longest name that DNS allows, with its final dot. */
  private static final int MAX_HOST_LENGTH = 254;

  /** Returns the host and port of a URL, or null if it has no valid host. */
  public static @Nullable HostAndPort of(URI uri) {
    String authority = uri.getRawAuthority();
    HostAndPort parts =
        uri.getHost() != null
            ? new HostAndPort(uri.getHost(), uri.getPort(), uri.getRawUserInfo())
            : authority == null ? null : withUnderscore(authority);
    return parts == null || parts.host().length() > MAX_HOST_LENGTH ? null : parts;
  }

  public static boolean isWebPage(String text) {
    try {
      URI uri = new URI(text);
      return of(uri) != null
          && ("https".equalsIgnoreCase(uri.getScheme())
              || "http".equalsIgnoreCase(uri.getScheme()));
    } catch (URISyntaxException notAUrl) {
      return false;
    }
  }

  /**
   * Parses a URL's authority whose host has an underscore, which {@link URI} cannot. Returns null
   * for any other authority.
   */
  private static @Nullable HostAndPort withUnderscore(String authority) {
    // The pattern repeats no group, since each repetition would take a frame of the stack.
    Matcher parts =
        Pattern.compile("(?:(.*)@)?([\\w-][\\w.-]*)(?::([0-9]{0,5}))?").matcher(authority);
    if (!parts.matches() || parts.group(2).indexOf('_') < 0 || parts.group(2).contains("..")) {
      return null;
    }
    String port = parts.group(3);
    return new HostAndPort(
        parts.group(2),
        port == null || port.isEmpty() ? -1 : Integer.parseInt(port),
        parts.group(1));
  }
}
