package dev.usagetelemetry.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.usagetelemetry.model.PseudonymKeys;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.UUID;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Turns a server's ids into pseudonyms: the HMAC-SHA-256 of the current period and the id, as a
 * UUID of version 8 (RFC 9562) with up to 122 bits of the hash.
 *
 * <ul>
 *   <li>The hash has a secret key, since ids such as "1" or a host name are guessable.
 *   <li>The key is the cluster's own random id, so that its nodes agree on pseudonyms and two
 *       clusters share none. Without such an id, it is random and lasts for the process.
 *   <li>Periods last 90 days, so that nobody can follow an installation for years. They count from
 *       1970 in UTC, so that all nodes change at once.
 *   <li>The operator's rotation text is hashed too, after its length, so that changing it gives new
 *       ids at once.
 *   <li>The period comes first, with a fixed length, so that no crafted id collides with one from
 *       another period.
 * </ul>
 */
public final class Pseudonyms {

  /** The all-zero id that is sent for "unknown", such as the leader's during an election. */
  public static final UUID NONE = new UUID(0, 0);

  private static final String ALGORITHM = "HmacSHA256";
  private static final long PERIOD_MILLIS = Duration.ofDays(90).toMillis();
  private static final int RANDOM_KEY_BYTES = 32;

  private final SecretKeySpec key;
  private final boolean isOfProcess;
  private final Clock clock;
  private final byte[] rotation;

  /**
   * Creates a generator of pseudonyms (hashed ids) for a cluster.
   *
   * @param key a secret that only the cluster's nodes share; it is copied
   * @param rotation any text, the same on all nodes; changing it changes all pseudonyms
   * @throws IllegalArgumentException if the key is too easy to guess
   */
  public Pseudonyms(byte[] key, String rotation, Clock clock) {
    this(key, rotation, clock, false);
    if (PseudonymKeys.lifetimeWith(new String(key, UTF_8)).refusesKey()) {
      throw new IllegalArgumentException("Too easy to guess for a key");
    }
  }

  private Pseudonyms(byte[] key, String rotation, Clock clock, boolean isOfProcess) {
    this.isOfProcess = isOfProcess;
    this.key = new SecretKeySpec(key, ALGORITHM);
    this.rotation = rotation.getBytes(UTF_8);
    this.clock = clock;
  }

  /**
   * Creates a generator of pseudonyms with a new random key, whose results match those of no other
   * process.
   */
  public static Pseudonyms random(String rotation, Clock clock) {
    var key = new byte[RANDOM_KEY_BYTES];
    new SecureRandom().nextBytes(key);
    return new Pseudonyms(key, rotation, clock, true);
  }

  /** Returns the pseudonym of an id in the current 90-day period; never {@link #NONE}. */
  public UUID forId(String id) {
    var period = Math.floorDiv(clock.millis(), PERIOD_MILLIS);
    var hash = ByteBuffer.wrap(hash(period, id));
    var high = (hash.getLong() & ~0xF000L) | 0x8000L;
    var low = (hash.getLong() & ~(0b11L << 62)) | (0b10L << 62);
    // If the key is this process's random one, put "-8efe-befe-" into the UUID. It tells a receiver
    // that the cluster's other nodes have other pseudonyms.
    return isOfProcess
        ? new UUID((high & ~0xFFFFL) | 0x8efeL, (low & (-1L >>> 16)) | (0xbefeL << 48))
        : new UUID(high, low);
  }

  private byte[] hash(long period, String id) {
    try {
      var mac = Mac.getInstance(ALGORITHM);
      mac.init(key);
      mac.update(ByteBuffer.allocate(Long.BYTES).putLong(period).array());
      if (rotation.length > 0) {
        mac.update(ByteBuffer.allocate(Integer.BYTES).putInt(rotation.length).array());
        mac.update(rotation);
      }
      return mac.doFinal(id.getBytes(UTF_8));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Every Java platform has " + ALGORITHM, e);
    }
  }
}
