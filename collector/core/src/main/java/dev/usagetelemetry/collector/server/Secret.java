package dev.usagetelemetry.collector.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** A password or a token. It keeps only a digest, so nothing can print it. */
public final class Secret {
  private final byte[] digest;

  Secret(String text) {
    this.digest = digest(text);
  }

  /**
   * A password for another program as it was meant: one from a file often ends with a line break.
   */
  public static String withoutLineBreak(String text) {
    return text.replaceFirst("[\\r\\n]+\\z", "");
  }

  /**
   * The time that this takes tells neither the secret's length nor how much of a guess is right.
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
