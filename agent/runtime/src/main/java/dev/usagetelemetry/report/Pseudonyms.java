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
 * Turns a server's ids into pseudonyms: the HMAC-SHA-256 of the current period and the id, with a
 * key that never leaves the process.
 *
 * <ul>
 *   <li><b>The hash is keyed</b>, since ids such as "1" or a host name are guessable.
 *   <li><b>The key is the cluster's own random id</b>, so that its nodes agree on pseudonyms and
 *       two clusters share none. Without such an id, the key is random and lasts for the process.
 *   <li><b>Periods last 90 days</b>, counted from 1970 in UTC so that all nodes change at once.
 *       Nobody can follow an installation for years, or join data of different periods.
 *   <li><b>The operator's rotation text</b> is hashed too, after its length, so that changing it
 *       gives new ids at once.
 *   <li><b>The period comes first, with a fixed length</b>, so that no crafted id collides with one
 *       from another period.
 *   <li><b>The result is a UUID of version 8</b> (RFC 9562, "custom"), with up to 122 bits of the
 *       hash.
 * </ul>
 */
public final class Pseudonyms {

  /** The id for "unknown", such as the leader during an election: all zeros. */
  public static final UUID NONE = new UUID(0, 0);

  private static final String ALGORITHM = "HmacSHA256";
  private static final long PERIOD_MILLIS = Duration.ofDays(90).toMillis();
  private static final int RANDOM_KEY_BYTES = 32;

  private final SecretKeySpec key;
  private final boolean isOfProcess;
  private final Clock clock;
  private final byte[] rotation;

  /**
   * Creates pseudonyms with a cluster's key, which is copied.
   *
   * @param key a secret that only the nodes of one cluster share
   * @param rotation any text; changing it changes all pseudonyms at once; all nodes of a cluster
   *     need the same text
   * @throws IllegalArgumentException if {@link PseudonymKeys} refuses the key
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
   * Creates pseudonyms with a random key that lasts for this process, for a server without a
   * cluster id.
   */
  public static Pseudonyms random(String rotation, Clock clock) {
    var key = new byte[RANDOM_KEY_BYTES];
    new SecureRandom().nextBytes(key);
    return new Pseudonyms(key, rotation, clock, true);
  }

  /** Returns the pseudonym of an id in the current period; never {@link #NONE}. */
  public UUID forId(String id) {
    var period = Math.floorDiv(clock.millis(), PERIOD_MILLIS);
    var hash = ByteBuffer.wrap(hash(period, id));
    var high = (hash.getLong() & ~0xF000L) | 0x8000L;
    var low = (hash.getLong() & ~(0b11L << 62)) | (0b10L << 62);
    // Mark a pseudonym that is made with this process's random key with "-8efe-befe-". That tells a
    // receiver that the other nodes of the cluster have other pseudonyms.
    return isOfProcess
        ? new UUID((high & ~0xFFFFL) | 0x8efeL, (low & (-1L >>> 16)) | (0xbefeL << 48))
        : new UUID(high, low);
  }

  private byte[] hash(long period, String id) {
    try {
      var mac = Mac.getInstance(ALGORITHM);
      mac.init(key);
      mac.update(ByteBuffer.allocate(Long.BYTES).putLong(period).flip());
      if (rotation.length > 0) {
        mac.update(ByteBuffer.allocate(Integer.BYTES).putInt(rotation.length).flip());
        mac.update(rotation);
      }
      return mac.doFinal(id.getBytes(UTF_8));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Every Java platform has " + ALGORITHM, e);
    }
  }
}
