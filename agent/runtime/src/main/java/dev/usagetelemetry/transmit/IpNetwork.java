package dev.usagetelemetry.transmit;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A range of IP addresses, such as {@code 10.0.0.0/8} or {@code 2001:db8::/32}, or a single
 * address. It never looks up a name.
 */
record IpNetwork(InetAddress address, int prefix) {

  private static final Pattern FOUR_NUMBERS =
      Pattern.compile(
          "%1$s(?:\\.%1$s){3}".formatted("(?:25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])"));

  /** Parses a CIDR range or a single numeric address; empty for any other text. */
  static Optional<IpNetwork> of(String text) {
    var slash = text.indexOf('/');
    var address = address(slash < 0 ? text : text.substring(0, slash));
    if (address.isEmpty()) {
      return Optional.empty();
    }
    var bits = address.get().getAddress().length * 8;
    var prefix = slash < 0 ? bits : number(text.substring(slash + 1), bits);
    return prefix < 0 ? Optional.empty() : Optional.of(new IpNetwork(address.get(), prefix));
  }

  /** Returns whether a host is an address in this range; a name never is. */
  boolean contains(String host) {
    return address(host).filter(this::contains).isPresent();
  }

  private boolean contains(InetAddress other) {
    return other.getClass() == address.getClass()
        && networkBits(other).equals(networkBits(address));
  }

  private BigInteger networkBits(InetAddress of) {
    var bytes = of.getAddress();
    return new BigInteger(1, bytes).shiftRight(bytes.length * 8 - prefix);
  }

  /**
   * Parses a numeric IP address, with or without the brackets of IPv6; empty for any other text.
   */
  private static Optional<InetAddress> address(String text) {
    var isV6 = text.indexOf(':') >= 0;
    if (!isV6 && !FOUR_NUMBERS.matcher(text).matches()) {
      return Optional.empty();
    }
    var literal = isV6 && !text.startsWith("[") ? "[" + text + "]" : text;
    try {
      // Java makes no DNS lookup for a valid dotted quad or a text in brackets.
      return Optional.of(InetAddress.getByName(literal));
    } catch (UnknownHostException notAnAddress) {
      return Optional.empty();
    }
  }

  private static int number(String digits, int max) {
    var number = digits.matches("[0-9]{1,3}") ? Integer.parseInt(digits) : -1;
    return number <= max ? number : -1;
  }
}
