package dev.usagetelemetry.transmit;

import dev.usagetelemetry.model.Endpoint;
import dev.usagetelemetry.model.HostAndPort;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Finds the proxy that the operator has set, without asking a {@code ProxySelector} of the host
 * application. The first of these that is set decides: {@code https.proxyHost} or {@code proxyHost}
 * (with {@code http.nonProxyHosts}), {@code socksProxyHost} (with {@code socksNonProxyHosts} too),
 * a system proxy under {@code java.net.useSystemProxies}, and {@code https_proxy} or {@code
 * all_proxy} (with {@code no_proxy}, all in lower or upper case). Connections to this machine
 * ignore HTTP proxies.
 *
 * <p>The password may come from any property or variable for the same host and port. One proxy
 * never gets the password of another.
 *
 * <p>The agent neither supports nor bypasses SOCKS: if a SOCKS proxy applies, the attempt fails,
 * even to this machine.
 */
final class ProxySettings {

  private static final String JDK_PROXY_SELECTOR = "sun.net.spi.DefaultProxySelector";

  /**
   * The prefixes of the system properties for a proxy, such as {@code https.proxyHost} and {@code
   * http.proxyUser}.
   */
  private static final List<String> PROPERTY_PREFIXES =
      List.of("https.proxy", "proxy", "http.proxy");

  private static final List<String> PROXY_VARIABLES =
      List.of("https_proxy", "HTTPS_PROXY", "all_proxy", "ALL_PROXY");

  /**
   * All variables that can name a proxy, including {@code http_proxy}, which the agent's requests
   * never use.
   */
  private static final List<String> ALL_PROXY_VARIABLES =
      List.of("https_proxy", "HTTPS_PROXY", "all_proxy", "ALL_PROXY", "http_proxy", "HTTP_PROXY");

  private final UnaryOperator<@Nullable String> properties;
  private final UnaryOperator<@Nullable String> environment;

  /**
   * Creates the settings from lookups of system properties and environment variables. These return
   * null for an unset name, and are called again for each attempt to send.
   */
  ProxySettings(
      UnaryOperator<@Nullable String> properties, UnaryOperator<@Nullable String> environment) {
    this.properties = properties;
    this.environment = environment;
  }

  Route routeTo(Endpoint endpoint) {
    Route route = chooseRoute(endpoint);
    return route instanceof Route.Tunnel proxy && proxy.credentials() == null
        ? new Route.Tunnel(proxy.host(), proxy.port(), credentialsFor(proxy))
        : route;
  }

  private Route chooseRoute(Endpoint endpoint) {
    Route direct = new Route.Direct();
    String prefix = property("https.proxyHost").isEmpty() ? "proxy" : "https.proxy";
    if (!property(prefix + "Host").isEmpty() && !endpoint.isLoopback()) {
      boolean excluded =
          ProxyExclusions.isExcludedByProperty(property("http.nonProxyHosts"), endpoint);
      return excluded ? direct : byProperty(prefix);
    }
    if (!property("socksProxyHost").isEmpty()) {
      boolean excluded =
          ProxyExclusions.isExcludedByProperty(property("socksNonProxyHosts"), endpoint)
              || (!endpoint.isLoopback()
                  && ProxyExclusions.isExcludedByProperty(
                      property("http.nonProxyHosts"), endpoint));
      return excluded ? direct : new Route.Unusable();
    }
    Route bySystem =
        Boolean.parseBoolean(property("java.net.useSystemProxies")) && !endpoint.isLoopback()
            ? bySystem(endpoint)
            : direct;
    if (!(bySystem instanceof Route.Direct)) {
      return bySystem;
    }
    String proxy = proxyInVariables(endpoint);
    boolean excluded =
        proxy.isEmpty()
            || ProxyExclusions.isExcludedByVariable(variable("no_proxy", "NO_PROXY"), endpoint);
    return excluded ? direct : byVariable(proxy);
  }

  private @Nullable String credentialsFor(Route.Tunnel proxy) {
    for (String prefix : PROPERTY_PREFIXES) {
      String credentials = credentialsInProperties(prefix);
      if (credentials != null && isSame(byProperty(prefix), proxy) && hasHost(prefix)) {
        return credentials;
      }
    }
    for (String name : PROXY_VARIABLES) {
      if (byVariable(orEmpty(environment.apply(name))) instanceof Route.Tunnel named
          && named.hasAddressOf(proxy)
          && named.credentials() != null) {
        return named.credentials();
      }
    }
    // Fall back to a user and password without a matching host property. https.proxyUser applies to
    // any proxy. The others might be meant for another proxy, so they apply only if no other is
    // set.
    for (String prefix : PROPERTY_PREFIXES) {
      String credentials = credentialsInProperties(prefix);
      if (credentials != null
          && !hasHost(prefix)
          && (prefix.equals("https.proxy") || isTheOnlyProxy(proxy))) {
        return credentials;
      }
    }
    return null;
  }

  private @Nullable String credentialsInProperties(String prefix) {
    String user = property(prefix + "User");
    // A password may begin or end with a space, so it is not stripped.
    String password = properties.apply(prefix + "Password");
    return user.isEmpty() || password == null ? null : user + ":" + password;
  }

  private boolean isTheOnlyProxy(Route.Tunnel proxy) {
    for (String prefix : PROPERTY_PREFIXES) {
      if (hasHost(prefix) && !isSame(byProperty(prefix), proxy)) {
        return false;
      }
    }
    for (String name : ALL_PROXY_VARIABLES) {
      String value = orEmpty(environment.apply(name));
      if (!value.isEmpty() && !isSame(byVariable(value), proxy)) {
        return false;
      }
    }
    return true;
  }

  private boolean hasHost(String prefix) {
    return !property(prefix + "Host").isEmpty();
  }

  private static boolean isSame(Route named, Route.Tunnel proxy) {
    return named instanceof Route.Tunnel tunnel && tunnel.hasAddressOf(proxy);
  }

  /**
   * Returns the value of {@code https_proxy} or else {@code all_proxy}; empty if neither applies.
   * For a loopback endpoint, only a SOCKS proxy applies.
   */
  private String proxyInVariables(Endpoint endpoint) {
    String own = variable("https_proxy", "HTTPS_PROXY");
    String all = variable("all_proxy", "ALL_PROXY");
    if (endpoint.isLoopback()) {
      return isSocks(own) ? own : isSocks(all) ? all : "";
    }
    return own.isEmpty() ? all : own;
  }

  private static boolean isSocks(String proxy) {
    return proxy.regionMatches(true, 0, "socks", 0, "socks".length()) && proxy.contains("://");
  }

  /**
   * Returns the proxy whose host has this prefix. As in the JDK, a port that is missing, 0 or no
   * number is taken from the other property for the same protocol.
   */
  private Route byProperty(String prefix) {
    for (String each : List.of(prefix, prefix.equals("proxy") ? "https.proxy" : "proxy")) {
      String port = property(each + "Port");
      if (port.matches("[+-]?\\d{1,9}") && Integer.parseInt(port) != 0) {
        return tunnel(property(prefix + "Host"), Integer.parseInt(port), null);
      }
    }
    return property(prefix + "Port").matches("0*")
        ? tunnel(property(prefix + "Host"), prefix.equals("http.proxy") ? 80 : 443, null)
        : new Route.Unusable();
  }

  /**
   * Returns the route that the operating system's proxy settings give, which only the JDK's own
   * {@code ProxySelector} knows. If the host application has replaced that selector, the route is
   * unusable, so as not to bypass a proxy.
   */
  private static Route bySystem(Endpoint endpoint) {
    ProxySelector selector = ProxySelector.getDefault();
    if (selector == null || !selector.getClass().getName().equals(JDK_PROXY_SELECTOR)) {
      return new Route.Unusable();
    }
    Proxy proxy = selector.select(URI.create("https://" + endpoint.authority() + "/")).get(0);
    if (proxy.type() == Proxy.Type.DIRECT) {
      return new Route.Direct();
    }
    return proxy.type() == Proxy.Type.HTTP && proxy.address() instanceof InetSocketAddress address
        ? tunnel(address.getHostString(), address.getPort(), null)
        : new Route.Unusable();
  }

  /**
   * Parses a proxy variable, {@code [http://][user:password@]host[:port][/]}. A malformed value or
   * another scheme gives an unusable route.
   */
  private static Route byVariable(String proxy) {
    try {
      URI uri = new URI(proxy.contains("://") ? proxy : "http://" + proxy);
      HostAndPort parts = HostAndPort.of(uri);
      if (parts == null || !"http".equalsIgnoreCase(uri.getScheme())) {
        return new Route.Unusable();
      }
      String credentials = parts.userInfo();
      return tunnel(
          parts.host(),
          parts.port() == -1 ? 80 : parts.port(),
          credentials == null ? null : userAndPassword(credentials));
    } catch (URISyntaxException | IllegalArgumentException notAProxy) {
      return new Route.Unusable();
    }
  }

  private static Route tunnel(String host, int port, @Nullable String credentials) {
    return port >= 1 && port <= 65535
        ? new Route.Tunnel(host, port, credentials)
        : new Route.Unusable();
  }

  /**
   * Decodes a URL's user info to {@code user:password}, with the colon even if there is no password
   * (RFC 7617).
   */
  private static String userAndPassword(String userInfo) {
    String both = userInfo.contains(":") ? userInfo : userInfo + ":";
    // Protect "+" from URLDecoder, which is made for forms and would turn it into a blank.
    return URLDecoder.decode(both.replace("+", "%2B"), StandardCharsets.UTF_8);
  }

  private String property(String name) {
    return orEmpty(properties.apply(name));
  }

  private String variable(String lower, String upper) {
    String value = orEmpty(environment.apply(lower));
    return value.isEmpty() ? orEmpty(environment.apply(upper)) : value;
  }

  private static String orEmpty(@Nullable String value) {
    return value == null ? "" : value.strip();
  }
}
