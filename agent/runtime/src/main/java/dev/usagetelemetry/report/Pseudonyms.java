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
 * Turns a server's ids into pseudonyms that mean nothing outside it. A pseudonym is the
 * HMAC-SHA-256 of the current period and the id, with a key that never leaves the process. Each
 * choice prevents something:
 *
 * <ul>
 *   <li><b>A keyed hash</b>, since ids are guessable ("1", a host name): without the key nobody can
 *       hash all likely ids and look ours up, nor check a guess.
 *   <li><b>The cluster's own random id as the key</b>, if it has one: its nodes agree on pseudonyms
 *       without talking to each other, while two clusters whose nodes are all called "1" share no
 *       pseudonym. Without such an id, the key is random, and pseudonyms last as long as the
 *       process.
 *   <li><b>Periods of 90 days</b>, counted from 1970 in UTC so that all nodes change at the same
 *       instant: nobody can follow an installation for years, and two leaked data sets of different
 *       periods cannot be joined.
 *   <li><b>The operator's rotation text</b>, after its length: an operator who wants new ids at
 *       once need not wait for the period to end.
 *   <li><b>The period first and of fixed length</b>: nobody can craft an id that collides with an
 *       id from another period.
 *   <li><b>122 bits of the result</b>, as a UUID of version 8 (RFC 9562, "custom"): too many for
 *       chance collisions, and honest about not being a random version 4.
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
