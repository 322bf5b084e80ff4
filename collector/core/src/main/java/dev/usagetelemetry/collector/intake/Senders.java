package dev.usagetelemetry.collector.intake;

import io.netty.util.NetUtil;
import io.vertx.core.MultiMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the address that a request comes from. Each proxy adds the address that it sees at the end
 * of a header, so only what trusted proxies have added is known: the list counts from the right, up
 * to the first address that is none of them. A sender can write everything left of that.
 */
public final class Senders {

  /** RFC 7239. */
  private static final Pattern FOR =
      Pattern.compile("(?:^|;)\\s*for\\s*=\\s*(\"[^\"]*\"|[^;\\s]*)", Pattern.CASE_INSENSITIVE);

  private final Networks proxies;

  public Senders(Networks proxies) {
    this.proxies = proxies;
  }

  /**
   * The sender's address, or a proxy's if it does not tell one.
   *
   * @param peer the address at the other end of the connection
   */
  public String address(@Nullable String peer, MultiMap headers) {
    var address = String.valueOf(peer);
    if (proxies.contain(peer)) {
      var hops = hops(headers);
      for (var hop = hops.size() - 1; hop >= 0; hop--) {
        var next = withoutPort(hops.get(hop));
        if (next.isEmpty()) {
          break;
        }
        address = next;
        if (!proxies.contain(next)) {
          break;
        }
      }
    }
    return address;
  }

  private static List<String> hops(MultiMap headers) {
    var forwardedFor = headers.getAll("X-Forwarded-For");
    if (!forwardedFor.isEmpty()) {
      return List.of(String.join(",", forwardedFor).split(",", -1));
    }
    var hops = new ArrayList<String>();
    for (var element : String.join(",", headers.getAll("Forwarded")).split(",", -1)) {
      var told = FOR.matcher(element);
      hops.add(told.find() ? told.group(1).replace("\"", "") : "");
    }
    return hops;
  }

  /** Proxies write {@code 192.0.2.1:4711} and {@code [2001:db8::1]:4711} too. */
  private static String withoutPort(String hop) {
    var text = hop.strip().toLowerCase(Locale.ROOT);
    if (text.startsWith("[")) {
      return text.substring(1, Math.max(1, text.indexOf(']')));
    }
    var colon = text.lastIndexOf(':');
    return colon > 0 && !NetUtil.isValidIpV6Address(text) ? text.substring(0, colon) : text;
  }
}
