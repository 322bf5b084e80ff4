package dev.usagetelemetry.transmit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.model.Endpoint;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProxySettingsTest {

  private static final Endpoint ENDPOINT = Endpoint.of("https://telemetry.example.org/");

  private final Map<String, String> properties = new HashMap<>();
  private final Map<String, String> environment = new HashMap<>();
  private final ProxySettings settings = new ProxySettings(properties::get, environment::get);

  /** Several settings have {@code &} between them. */
  @ParameterizedTest
  @CsvSource(
      delimiterString = "->",
      textBlock =
          """
          # by default, and with a proxy for another protocol
          '' -> direct
          http_proxy=proxy.example:3128 & http.proxyHost=proxy.example -> direct

          # a variable, in lower or upper case
          https_proxy=http://proxy.example:3128 -> proxy.example 3128
          https_proxy=http://proxy.example:3128/ -> proxy.example 3128
          https_proxy=proxy.example:3128 -> proxy.example 3128
          https_proxy=http://proxy.example -> proxy.example 80
          https_proxy=http://squid_proxy:3128 -> squid_proxy 3128
          https_proxy=squid_proxy -> squid_proxy 80
          https_proxy=http://[2001:db8::1]:3128 -> [2001:db8::1] 3128
          https_proxy=http://token@proxy.example -> proxy.example 80 token:
          HTTPS_PROXY=proxy.example:3128 -> proxy.example 3128
          all_proxy=http://all.example:3128 -> all.example 3128
          all_proxy=http://all.example:3128 & https_proxy=own.example:3128 -> own.example 3128

          # the JVM's properties come first
          https_proxy=variable.example & https.proxyHost=property.example -> property.example 443
          https.proxyHost=proxy.example & https.proxyPort=8080 -> proxy.example 8080
          https.proxyHost=proxy.example & socksProxyHost=socks.example -> proxy.example 443
          proxyHost=all.example & proxyPort=3128 -> all.example 3128
          proxyHost=all.example & proxyPort=3128 & https.proxyHost=own.example -> own.example 3128

          # a variable has the password of the proxy that the properties name
          https.proxyHost=p.example & https.proxyPort=3128 & HTTPS_PROXY=http://ann:s%40@p.example:3128 -> p.example 3128 ann:s@
          proxyHost=P.Example & proxyPort=80 & all_proxy=ann:s@p.example -> P.Example 80 ann:s
          https.proxyHost=2001:db8::1 & https_proxy=ann:s@[2001:db8::1]:443 -> 2001:db8::1 443 ann:s
          https.proxyHost=p.example & https_proxy=other.example & HTTPS_PROXY=ann:s@p.example:443 -> p.example 443 ann:s
          https.proxyHost=p.example & https.proxyUser=bob & HTTPS_PROXY=ann:s@p.example:443 -> p.example 443 ann:s

          # the properties have the password
          https.proxyHost=p.example & https.proxyUser=ann & https.proxyPassword=s%40 -> p.example 443 ann:s%40
          https.proxyHost=p.example & http.proxyUser=ann & http.proxyPassword=s -> p.example 443 ann:s
          https.proxyHost=p.example & https.proxyPort=80 & http.proxyHost=p.example & http.proxyUser=ann & http.proxyPassword=s -> p.example 80 ann:s
          proxyHost=p.example & proxyUser=ann & proxyPassword=s -> p.example 443 ann:s
          https_proxy=p.example & https.proxyUser=ann & https.proxyPassword=s -> p.example 80 ann:s

          # of two passwords, the one beside the proxy's name counts
          https.proxyHost=p.example & https.proxyUser=ann & https.proxyPassword=s & https_proxy=bob:t@p.example:443 -> p.example 443 ann:s
          https_proxy=bob:t@p.example & https.proxyUser=ann & https.proxyPassword=s -> p.example 80 bob:t

          # a proxy never gets the password of another
          http.proxyHost=other.example & proxyUser=ann & proxyPassword=s & https_proxy=p.example -> p.example 80
          proxyHost=other.example & http.proxyUser=ann & http.proxyPassword=s & https.proxyHost=p.example -> p.example 443
          https.proxyHost=p.example & http.proxyUser=ann & http.proxyPassword=s & HTTP_PROXY=other.example -> p.example 443
          https.proxyHost=p.example & http.proxyUser=ann & http.proxyPassword=s & https_proxy=bob:t@p.example:443 -> p.example 443 bob:t
          https.proxyHost=p.example & https_proxy=ann:s@other.example:443 -> p.example 443
          https.proxyHost=p.example & https_proxy=ann:s@p.example:3128 -> p.example 443
          https.proxyHost=p.example & https_proxy=socks5://ann:s@p.example:443 -> p.example 443
          https.proxyHost=p.example & http.proxyHost=other.example & http.proxyPort=443 & http.proxyUser=ann & http.proxyPassword=s -> p.example 443

          # a proxy that cannot be used is not bypassed
          https_proxy=https://proxy.example -> unusable
          https_proxy=socks5://proxy.example -> unusable
          https_proxy=http:// -> unusable
          https_proxy=a b -> unusable
          https_proxy=p:99999 -> unusable
          https.proxyHost=proxy.example & https.proxyPort=https -> unusable
          """)
  void finds_the_proxy_that_is_set(String set, String route) {
    set(set);

    assertThat(routeTo(ENDPOINT)).isEqualTo(route);
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "->",
      textBlock =
          """
          # hosts and their subdomains
          no_proxy=* -> https://telemetry.example.org/ -> direct
          no_proxy=example.org -> https://telemetry.example.org/ -> direct
          no_proxy=.example.org -> https://telemetry.example.org/ -> direct
          no_proxy=*.example.org -> https://telemetry.example.org/ -> direct
          no_proxy=telemetry.example.org -> https://telemetry.example.org/ -> direct
          no_proxy=a.example, TELEMETRY.example.ORG ,b.example -> https://telemetry.example.org/ -> direct
          no_proxy=example.org:443 -> https://telemetry.example.org/ -> direct
          NO_PROXY=ample.org -> https://telemetry.example.org/ -> proxy.example 3128
          NO_PROXY=example.com -> https://telemetry.example.org/ -> proxy.example 3128
          NO_PROXY=example.org:8443 -> https://telemetry.example.org/ -> proxy.example 3128
          NO_PROXY=x.telemetry.example.org -> https://telemetry.example.org/ -> proxy.example 3128

          # the list of the JVM
          https.proxyHost=other.example & http.nonProxyHosts=*.example.org -> https://telemetry.example.org/ -> direct
          https.proxyHost=other.example & http.nonProxyHosts=telemetry.* -> https://telemetry.example.org/ -> direct
          https.proxyHost=other.example & http.nonProxyHosts=a|telemetry.example.org -> https://telemetry.example.org/ -> direct
          https.proxyHost=other.example & http.nonProxyHosts=* -> https://telemetry.example.org/ -> direct
          https.proxyHost=other.example & http.nonProxyHosts=a|*.example.com -> https://telemetry.example.org/ -> other.example 443

          # this machine is never reached through a proxy
          https.proxyHost=proxy.example -> https://localhost/ -> direct
          https.proxyHost=proxy.example -> http://127.0.0.1/ -> direct
          https.proxyHost=proxy.example -> https://[::1]/ -> direct

          # a SOCKS proxy is neither used nor bypassed, unless it excludes the host
          socksProxyHost=127.0.0.1 & socksProxyPort=1 & https_proxy= -> http://127.0.0.1:8321/ -> unusable
          socksProxyHost=127.0.0.1 & socksProxyPort=1 & https_proxy= -> https://telemetry.example/ -> unusable
          ALL_PROXY=socks5://127.0.0.1:1 & https_proxy= -> http://127.0.0.1:8321/ -> unusable
          all_proxy=socks5://127.0.0.1:1 & https_proxy= -> https://telemetry.example/ -> unusable
          https_proxy=socks5://127.0.0.1:1 -> http://[::1]/ -> unusable
          HTTPS_PROXY=socks5://127.0.0.1:1 & https_proxy= -> http://[::1]/ -> unusable
          socksProxyHost=127.0.0.1 & socksNonProxyHosts=localhost|127.*|[::1] -> http://[::1]:8321/ -> direct
          socksProxyHost=127.0.0.1 & socksNonProxyHosts=localhost|127.*|[::1] & https_proxy= -> https://a.example/ -> unusable
          socksProxyHost=127.0.0.1 & http.nonProxyHosts=*.example & https_proxy= -> https://a.example/ -> direct
          socksProxyHost=127.0.0.1 & http.nonProxyHosts=localhost|127.* & https_proxy= -> http://127.0.0.1/ -> unusable
          https_proxy=socks5://127.0.0.1:1 & NO_PROXY=::1 -> http://[::1]:8321/ -> direct

          # address ranges, without looking names up
          no_proxy=a.example, 10.0.0.0/8 -> https://10.1.2.3/ -> direct
          no_proxy=a.example, 10.1.2.3 -> https://10.1.2.3/ -> direct
          no_proxy=10.1.2.0/30 -> https://10.1.2.3/ -> direct
          no_proxy=10.1.2.0/30 -> https://10.1.2.4/ -> proxy.example 3128
          no_proxy=10.0.0.0/33 -> https://10.1.2.3/ -> proxy.example 3128
          no_proxy=10.0.0/8 -> https://10.1.2.3/ -> proxy.example 3128
          no_proxy=0.0.0.0/0 -> https://10.1.2.3/ -> direct
          no_proxy=2001:db8::/32 -> https://[2001:db8::7]/ -> direct
          no_proxy=2001:DB8:0::7 -> https://[2001:db8::7]/ -> direct
          no_proxy=2001:db8::/32 -> https://[2001:db9::7]/ -> proxy.example 3128
          no_proxy=10.0.0.0/0 -> https://[2001:db8::7]/ -> proxy.example 3128
          no_proxy=10.0.0.0/8 -> https://ten.example/ -> proxy.example 3128
          """)
  void connects_directly_to_excluded_hosts(String set, String url, String route) {
    set("https_proxy=proxy.example:3128 & " + set);

    assertThat(routeTo(Endpoint.of(url))).isEqualTo(route);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "https.proxyHost=p.example & proxyPort=3128",
        "proxyHost=p.example & https.proxyPort=3128",
        "proxyHost=p.example & proxyPort=81 & https.proxyPort=3128",
        "https.proxyHost= & proxyHost=p.example",
        "https.proxyHost=p.example & https.proxyPort=0 & proxyPort=3128",
        "https.proxyHost=p.example & https.proxyPort=x & proxyPort=3128",
        "https.proxyHost=p.example & https.proxyPort=0",
        "https.proxyHost=p.example & http.proxyPort=3128 & socksProxyPort=1080"
      })
  void takes_the_host_and_port_that_the_jdk_takes(String set) {
    set(set);
    properties.forEach(System::setProperty);
    try {
      var ofJdk = ProxySelector.getDefault().select(URI.create("https://telemetry.example.org/"));
      var address = (InetSocketAddress) ofJdk.get(0).address();

      assertThat(routeTo(ENDPOINT)).isEqualTo(address.getHostString() + " " + address.getPort());
    } finally {
      properties.keySet().forEach(System::clearProperty);
    }
  }

  @Test
  void a_route_does_not_show_the_proxys_password() {
    environment.put("https_proxy", "http://bob:secret@proxy.example:3128");

    assertThat(settings.routeTo(ENDPOINT).toString()).doesNotContain("secret");
  }

  @Test
  void the_jvms_defaults_count_below_system_properties(@TempDir Path javaHome) throws Exception {
    Files.createDirectory(javaHome.resolve("conf"));
    Files.writeString(
        javaHome.resolve("conf/net.properties"),
        "https.proxyHost=default.example\nhttps.proxyPort=3128\njava.home=/\n");
    var jvm = new ProxySettings(new JvmProperties(javaHome.toFile()), environment::get);

    assertThat(jvm.routeTo(ENDPOINT)).isEqualTo(new Route.Tunnel("default.example", 3128, null));
    assertThat(new JvmProperties(javaHome.toFile()).apply("java.home")).isNotEqualTo("/");
  }

  @Test
  void asks_the_jvm_but_no_selector_of_the_server_for_the_systems_proxies() {
    properties.put("java.net.useSystemProxies", "true");
    var before = ProxySelector.getDefault();
    assertThat(routeTo(ENDPOINT)).isEqualTo("direct");

    ProxySelector.setDefault(new OfTheServer());
    try {
      assertThat(routeTo(ENDPOINT)).isEqualTo("unusable");
    } finally {
      ProxySelector.setDefault(before);
    }
  }

  /** Only variables have an underscore. */
  private void set(String settings) {
    for (var each : settings.split(" & ", -1)) {
      var equals = each.indexOf('=');
      if (equals > 0) {
        var name = each.substring(0, equals);
        (name.contains("_") ? environment : properties).put(name, each.substring(equals + 1));
      }
    }
  }

  private String routeTo(Endpoint endpoint) {
    var route = settings.routeTo(endpoint);
    if (route instanceof Route.Tunnel tunnel) {
      var credentials = tunnel.credentials();
      return tunnel.host() + " " + tunnel.port() + (credentials == null ? "" : " " + credentials);
    }
    return route instanceof Route.Direct ? "direct" : "unusable";
  }

  /** Fails if anybody asks it. */
  static final class OfTheServer extends ProxySelector {
    @Override
    public List<Proxy> select(URI uri) {
      throw new AssertionError("asked");
    }

    @Override
    public void connectFailed(URI uri, SocketAddress address, IOException failure) {}
  }
}
