package dev.usagetelemetry.transmit;

import dev.usagetelemetry.model.Endpoint;
import java.util.Locale;
import java.util.function.Predicate;

/** Decides which hosts bypass the proxy, by {@code http.nonProxyHosts} or {@code no_proxy}. */
final class ProxyExclusions {

  private ProxyExclusions() {}

  /**
   * Returns whether an {@code http.nonProxyHosts} list exempts the endpoint from the proxy. Entries
   * are separated by {@code |}, and {@code *} at either end matches anything.
   */
  static boolean isExcludedByProperty(String list, Endpoint endpoint) {
    String host = endpoint.host().toLowerCase(Locale.ROOT);
    String inUrl = endpoint.hostInUrl().toLowerCase(Locale.ROOT);
    return anyOf(list, "\\|", pattern -> matches(pattern, host) || matches(pattern, inUrl));
  }

  /**
   * Returns whether a comma-separated {@code no_proxy} list exempts the endpoint from the proxy. A
   * host, with or without a leading dot, covers itself and its subdomains; with a port, only that
   * port. An address or a range such as {@code 10.0.0.0/8} covers numeric addresses. {@code *}
   * covers everything.
   */
  static boolean isExcludedByVariable(String list, Endpoint endpoint) {
    return anyOf(list, ",", entry -> entry.equals("*") || covers(entry, endpoint));
  }

  private static boolean anyOf(String list, String separator, Predicate<String> test) {
    for (String entry : list.split(separator, -1)) {
      String stripped = entry.strip().toLowerCase(Locale.ROOT);
      if (!stripped.isEmpty() && test.test(stripped)) {
        return true;
      }
    }
    return false;
  }

  private static boolean matches(String pattern, String host) {
    String plain = pattern.replace("*", "");
    boolean open = pattern.startsWith("*");
    boolean openEnd = pattern.endsWith("*");
    if (open && openEnd) {
      return host.contains(plain);
    }
    if (open) {
      return host.endsWith(plain);
    }
    return openEnd ? host.startsWith(plain) : host.equals(plain);
  }

  private static boolean covers(String entry, Endpoint endpoint) {
    var range = IpNetwork.of(entry);
    if (range.isPresent()) {
      return range.get().contains(endpoint.host());
    }
    String host = entry;
    int colon = entry.indexOf(':');
    boolean hasPort =
        colon >= 0 && colon == entry.lastIndexOf(':'); // Several colons mean an IPv6 address.
    if (hasPort) {
      host = entry.substring(0, colon);
      if (!entry.substring(colon + 1).equals(Integer.toString(endpoint.port()))) {
        return false;
      }
    }
    String domain = host.startsWith("*.") ? host.substring(1) : host;
    String suffix = domain.startsWith(".") ? domain : "." + domain;
    return ("." + endpoint.host().toLowerCase(Locale.ROOT)).endsWith(suffix);
  }
}
