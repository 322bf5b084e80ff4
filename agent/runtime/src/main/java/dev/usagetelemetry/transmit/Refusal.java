package dev.usagetelemetry.transmit;

import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.InvalidAlgorithmParameterException;
import java.security.cert.CertificateException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** A failure that we describe in our own words; its message can be logged. */
final class Refusal extends IOException {

  private static final long serialVersionUID = 1L;

  static final String TIMED_OUT = "timed out";

  Refusal(String reason) {
    super(reason);
  }

  Refusal(String reason, Exception cause) {
    super(reason, cause);
  }

  /**
   * Describes any failure in a few words. Never repeats the messages of the JDK's exceptions: they
   * contain host names, addresses and parts of certificates.
   */
  static String reason(Throwable failure) {
    if (failure instanceof Refusal refusal) {
      return String.valueOf(refusal.getMessage());
    }
    if (failure instanceof UnknownHostException) {
      return "host name not found";
    }
    if (failure instanceof SocketTimeoutException) {
      return TIMED_OUT;
    }
    if (failure instanceof ConnectException || failure instanceof NoRouteToHostException) {
      return "no connection";
    }
    if (failure instanceof SSLException) {
      if (isCausedBy(failure, InvalidAlgorithmParameterException.class)) {
        // The JDK fails like this if the trust store has no certificate, or no password.
        return "this JVM has no trusted certificates";
      }
      return isCausedBy(failure, CertificateException.class)
          ? "certificate not trusted"
          : "TLS handshake failed";
    }
    return "connection broken (" + failure.getClass().getSimpleName() + ")";
  }

  private static boolean isCausedBy(@Nullable Throwable failure, Class<?> type) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (type.isInstance(cause)) {
        return true;
      }
    }
    return false;
  }
}
