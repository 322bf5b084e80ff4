package dev.usagetelemetry.collector.intake;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Limits how many messages an address may send in a minute. Addresses are only in memory, for a
 * minute, and hashed with a key that changes each day and is never stored.
 */
final class AddressBudget {

  private static final String ALGORITHM = "HmacSHA256";
  private static final long MINUTE = 60_000;
  private static final long DAY = 24 * 60 * MINUTE;

  /** Further addresses in the same minute share one budget. */
  private static final int MOST_ADDRESSES = 200_000;

  /** Counts of one minute. */
  private record Minute(long number, ConcurrentHashMap<Long, AtomicInteger> counts) {}

  private record Key(long day, SecretKeySpec secret) {}

  private final int mostInAMinute;
  private final Clock clock;
  private volatile Minute minute = new Minute(-1, new ConcurrentHashMap<>());
  private volatile Key key;

  /**
   * A budget for each address.
   *
   * @param mostInAMinute 0 for no limit
   */
  AddressBudget(int mostInAMinute, Clock clock) {
    this.mostInAMinute = mostInAMinute;
    this.clock = clock;
    this.key = newKey(clock.millis() / DAY);
  }

  /** Whether one more message of this address is within its budget. */
  boolean allows(String address) {
    if (mostInAMinute == 0) {
      return true;
    }
    var now = clock.millis();
    if (key.day() != now / DAY) {
      key = newKey(now / DAY);
    }
    var current = minute;
    if (current.number() != now / MINUTE) {
      current = new Minute(now / MINUTE, new ConcurrentHashMap<>());
      minute = current;
    }
    var counts = current.counts();
    var name = counts.size() < MOST_ADDRESSES ? digest(address) : 0L;
    return counts.computeIfAbsent(name, none -> new AtomicInteger()).incrementAndGet()
        <= mostInAMinute;
  }

  private long digest(String address) {
    try {
      var mac = Mac.getInstance(ALGORITHM);
      mac.init(key.secret());
      return ByteBuffer.wrap(mac.doFinal(address.getBytes(StandardCharsets.UTF_8))).getLong();
    } catch (GeneralSecurityException everyJavaHasIt) {
      throw new IllegalStateException(everyJavaHasIt);
    }
  }

  private static Key newKey(long day) {
    var secret = new byte[32];
    new SecureRandom().nextBytes(secret);
    return new Key(day, new SecretKeySpec(secret, ALGORITHM));
  }
}
