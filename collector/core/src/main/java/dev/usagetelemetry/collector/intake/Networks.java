package dev.usagetelemetry.collector.intake;

import io.netty.handler.ipfilter.IpFilterRuleType;
import io.netty.handler.ipfilter.IpSubnetFilterRule;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A set of IP networks such as {@code 10.0.0.0/8}. It never does a DNS lookup. */
public final class Networks {

  private final List<IpSubnetFilterRule> rules;

  private Networks(List<IpSubnetFilterRule> rules) {
    this.rules = rules;
  }

  /** Parses IP addresses and networks in CIDR notation, and rejects any other entry. */
  public static Networks of(List<String> networks) {
    return new Networks(networks.stream().map(String::strip).map(Networks::rule).toList());
  }

  private static IpSubnetFilterRule rule(String network) {
    var slash = network.indexOf('/');
    var address = slash < 0 ? network : network.substring(0, slash);
    var bytes = NetUtil.createByteArrayFromIpAddressString(address);
    if (bytes != null) {
      var prefix = slash < 0 ? String.valueOf(bytes.length * 8) : network.substring(slash + 1);
      if (prefix.matches("\\d{1,3}") && Integer.parseInt(prefix) <= bytes.length * 8) {
        return new IpSubnetFilterRule(address, Integer.parseInt(prefix), IpFilterRuleType.ACCEPT);
      }
    }
    throw new IllegalArgumentException(
        "\"" + network + "\" is not an address or a network such as 10.0.0.0/8");
  }

  public boolean contain(@Nullable String address) {
    var parsed = address == null ? null : NetUtil.createInetAddressFromIpAddressString(address);
    return parsed != null && contain(parsed);
  }

  private boolean contain(InetAddress address) {
    var sender = new InetSocketAddress(address, 0);
    return rules.stream().anyMatch(rule -> rule.matches(sender));
  }
}
