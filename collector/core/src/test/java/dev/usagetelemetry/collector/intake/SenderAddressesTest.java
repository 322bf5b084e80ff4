package dev.usagetelemetry.collector.intake;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.MultiMap;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests whose address counts behind proxies. */
class SenderAddressesTest {

  private static final String X = "X-Forwarded-For";

  private final SenderAddresses senders =
      new SenderAddresses(Networks.of(List.of("127.0.0.0/8", "::1", "10.0.0.0/8", "fd00::/8")));

  private String sender(String peer, String... headers) {
    var all = MultiMap.caseInsensitiveMultiMap();
    for (var header = 0; header < headers.length; header += 2) {
      all.add(headers[header], headers[header + 1]);
    }
    return senders.address(peer, all);
  }

  @Test
  void theLastAddressThatIsNoProxyCounts() {
    assertThat(sender("10.1.1.1", X, "192.0.2.9, 198.51.100.7, 10.2.2.2"))
        .isEqualTo("198.51.100.7");
    assertThat(sender("10.1.1.1", X, "192.0.2.9", X, "198.51.100.7")).isEqualTo("198.51.100.7");
    assertThat(sender("127.0.0.1", X, "10.3.3.3, 10.2.2.2")).isEqualTo("10.3.3.3");
  }

  @Test
  void nobodyElseCanNameAnAddress() {
    assertThat(sender("203.0.113.5", X, "192.0.2.9")).isEqualTo("203.0.113.5");
    assertThat(sender("203.0.113.5", "Forwarded", "for=192.0.2.9")).isEqualTo("203.0.113.5");
  }

  @Test
  void forwardedIsReadAsWell() {
    assertThat(
            sender("10.1.1.1", "Forwarded", "for=192.0.2.9, For=\"198.51.100.7:80\";proto=https"))
        .isEqualTo("198.51.100.7");
    assertThat(sender("10.1.1.1", "Forwarded", "proto=http;for=\"[2001:db8::7]:4711\""))
        .isEqualTo("2001:db8::7");
  }

  @ParameterizedTest
  @CsvSource({
    "198.51.100.7:4711, 198.51.100.7",
    "2001:db8::7, 2001:db8::7",
    "[2001:DB8::7]:443, 2001:db8::7",
    "unknown, unknown",
    "'', 10.1.1.1"
  })
  void portsDoNotCount(String told, String sender) {
    assertThat(sender("10.1.1.1", X, told)).isEqualTo(sender);
  }

  @Test
  void aProxyWithoutAHeaderCountsItself() {
    assertThat(sender("10.1.1.1")).isEqualTo("10.1.1.1");
    assertThat(sender("0:0:0:0:0:0:0:1", X, "192.0.2.9")).isEqualTo("192.0.2.9");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"proxy.example.com", "10.0.0.0/33", "10.0.0.0/x", "10.0.0", "::1/129", ""})
  void whatIsNoNetworkIsRefused(String network) {
    assertThatThrownBy(() -> Networks.of(List.of(network)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("network such as 10.0.0.0/8");
  }
}
