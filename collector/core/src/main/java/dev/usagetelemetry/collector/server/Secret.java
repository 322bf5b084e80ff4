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

  /** Strips trailing line breaks, which a password that comes from a file often has. */
  public static String withoutLineBreak(String text) {
    return text.replaceFirst("[\\r\\n]+\\z", "");
  }

  /**
   * Returns whether a guess is the secret. Digests are compared in constant time, so the timing
   * reveals nothing about the secret.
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
