package dev.usagetelemetry.collector.intake;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Limits how many requests an address may send in a minute. Addresses are only in memory, for a
 * minute, and hashed with a key that changes each day and is never stored.
 */
public final class AddressBudget {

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
  public AddressBudget(int mostInAMinute, Clock clock) {
    this.mostInAMinute = mostInAMinute;
    this.clock = clock;
    this.key = newKey(clock.millis() / DAY);
  }

  /** Whether one more message of this address is within its budget. */
  boolean allows(String address) {
    return mostInAMinute == 0 || count(address) <= mostInAMinute;
  }

  /** Counts a request, and returns how many this minute has had. */
  public int count(String address) {
    var counts = counts();
    return counts
        .computeIfAbsent(name(address, counts), none -> new AtomicInteger())
        .incrementAndGet();
  }

  /** Whether an address has reached its limit. Asking does not count. */
  public boolean isSpent(String address) {
    var counts = counts();
    var count = counts.isEmpty() ? null : counts.get(name(address, counts));
    return count != null && count.get() >= mostInAMinute;
  }

  private long name(String address, Map<Long, AtomicInteger> counts) {
    return counts.size() < MOST_ADDRESSES ? digest(address) : 0L;
  }

  private Map<Long, AtomicInteger> counts() {
    var now = clock.millis();
    if (key.day() != now / DAY) {
      key = newKey(now / DAY);
    }
    var current = minute;
    if (current.number() != now / MINUTE) {
      current = new Minute(now / MINUTE, new ConcurrentHashMap<>());
      minute = current;
    }
    return current.counts();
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
