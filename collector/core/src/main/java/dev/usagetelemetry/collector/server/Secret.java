package dev.usagetelemetry.collector.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** A password or a token. Only its digest is kept, so that it can never be printed. */
public final class Secret {
  private final byte[] digest;

  Secret(String text) {
    this.digest = digest(text);
  }

  /**
   * Strips trailing line breaks from a password for another program, because a password that comes
   * from a file often ends with one.
   */
  public static String withoutLineBreak(String text) {
    return text.replaceFirst("[\\r\\n]+\\z", "");
  }

  /**
   * Returns whether a guess is the secret. It compares digests in constant time, so the timing
   * reveals neither the secret's length nor how much of the guess is right.
   */
  boolean is(String guess) {
    return MessageDigest.isEqual(digest, digest(guess));
  }

  private static byte[] digest(String text) {
    try {
      return MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8));
    } catch (NoSuchAlgorithmException everyJavaHasIt) {
      throw new IllegalStateException(everyJavaHasIt);
    }
  }
}
