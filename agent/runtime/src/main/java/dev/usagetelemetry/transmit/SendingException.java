package dev.usagetelemetry.transmit;

import dev.usagetelemetry.transmit.Failure.Kind;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.InvalidAlgorithmParameterException;
import java.security.cert.CertificateException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

final class SendingException extends IOException {

  private final Kind kind;
  private final int status;

  SendingException(Kind kind) {
    this(kind, 0);
  }

  SendingException(Kind kind, int status) {
    super(kind.name());
    this.kind = kind;
    this.status = status;
  }

  SendingException(Kind kind, Exception cause) {
    super(kind.name(), cause);
    this.kind = kind;
    this.status = 0;
  }

  /**
   * Classifies an exception as a failure. Never uses its message, which may contain host names,
   * addresses and parts of certificates.
   */
  static Failure failureOf(Throwable thrown) {
    if (thrown instanceof SendingException ours) {
      return Failure.of(ours.kind, ours.status);
    }
    if (thrown instanceof UnknownHostException) {
      return Failure.of(Kind.HOST_NOT_FOUND);
    }
    if (thrown instanceof SocketTimeoutException) {
      return Failure.of(Kind.TIMED_OUT);
    }
    if (thrown instanceof ConnectException || thrown instanceof NoRouteToHostException) {
      return Failure.of(Kind.NO_CONNECTION);
    }
    if (thrown instanceof SSLException) {
      if (isCausedBy(thrown, InvalidAlgorithmParameterException.class)) {
        // The JDK's InvalidAlgorithmParameterException means that the trust store is empty or was
        // opened without its password.
        return Failure.of(Kind.NO_TRUSTED_CERTIFICATES);
      }
      return Failure.of(
          isCausedBy(thrown, CertificateException.class)
              ? Kind.CERTIFICATE_NOT_TRUSTED
              : Kind.HANDSHAKE_FAILED);
    }
    return new Failure(Kind.CONNECTION_BROKEN, 0, thrown.getClass().getSimpleName());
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
