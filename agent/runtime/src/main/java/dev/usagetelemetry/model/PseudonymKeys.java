package dev.usagetelemetry.model;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Tells whether the id of a cluster is hard enough to guess for a key of pseudonyms. */
public final class PseudonymKeys {
  private static final int SHORTEST_KEY_BYTES = 16;

  /** An x is a hexadecimal digit. The version (v) is 3 or 5, and the variant (r) RFC 9562's. */
  private static final String NAME_BASED_UUID = "xxxxxxxx-xxxx-vxxx-rxxx-xxxxxxxxxxxx";

  /** The nil UUID, and the cluster ids that images and tutorials of Kafka set. */
  private static final String[] PUBLIC_KEYS = {
    "00000000-0000-0000-0000-000000000000",
    "5L6g3nShT-eMCtK--X86sw",
    "MkU3OEVBNTcwNTJENDM2Qk",
    "4L6g3nShT-eMCtK--X86sw",
    "abcdefghijklmnopqrstuv"
  };

  private PseudonymKeys() {}

  /**
   * How long ids last with this value of a profile's {@code pseudonymKey}, which is null if it is
   * absent.
   */
  public static IdLifetime lifetimeWith(@Nullable String key) {
    if (key == null) {
      return IdLifetime.KEY_ABSENT;
    } else if (isShort(key)) {
      return IdLifetime.SHORT_KEY;
    }
    for (var known : PUBLIC_KEYS) {
      if (known.equals(key)) {
        return IdLifetime.PUBLIC_KEY;
      }
    }
    return isShort(withoutNameBasedUuids(key.toLowerCase(Locale.ROOT)))
        ? IdLifetime.KEY_FROM_A_NAME
        : IdLifetime.PERIOD;
  }

  private static boolean isShort(String key) {
    return key.getBytes(StandardCharsets.UTF_8).length < SHORTEST_KEY_BYTES;
  }

  /** A key may wrap its UUID, as {@code urn:uuid:} does. */
  private static String withoutNameBasedUuids(String key) {
    var rest = new StringBuilder();
    var at = 0;
    while (at < key.length()) {
      if (hasNameBasedUuidAt(at, key)) {
        at += NAME_BASED_UUID.length();
      } else {
        rest.append(key.charAt(at++));
      }
    }
    return rest.toString();
  }

  private static boolean hasNameBasedUuidAt(int begin, String key) {
    for (var i = 0; i < NAME_BASED_UUID.length(); i++) {
      var allowed =
          switch (NAME_BASED_UUID.charAt(i)) {
            case 'x' -> "0123456789abcdef";
            case 'v' -> "35";
            case 'r' -> "89ab";
            default -> "-";
          };
      if (begin + i >= key.length() || allowed.indexOf(key.charAt(begin + i)) < 0) {
        return false;
      }
    }
    return true;
  }
}
