package dev.usagetelemetry.transmit;

import dev.usagetelemetry.transmit.Failure.CertificateFault;
import dev.usagetelemetry.transmit.Failure.Kind;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.InvalidAlgorithmParameterException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

final class SendingException extends IOException {

  private final Failure failure;

  SendingException(Kind kind) {
    this(kind, 0);
  }

  SendingException(Kind kind, int status) {
    this(Failure.of(kind, status));
  }

  SendingException(Failure failure) {
    super(failure.kind().name());
    this.failure = failure;
  }

  SendingException(Kind kind, Exception cause) {
    super(kind.name(), cause);
    this.failure = Failure.of(kind);
  }

  /**
   * Classifies an exception as a failure. Never uses its message, which may contain host names,
   * addresses and parts of certificates.
   */
  static Failure failureOf(Throwable thrown) {
    if (thrown instanceof SendingException ours) {
      return ours.failure;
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
      return isCausedBy(thrown, CertificateException.class)
          ? Failure.of(faultOf(thrown))
          : Failure.of(Kind.HANDSHAKE_FAILED);
    }
    return new Failure(Kind.CONNECTION_BROKEN, 0, thrown.getClass().getSimpleName());
  }

  private static CertificateFault faultOf(Throwable refusal) {
    for (var cause = refusal; cause != null; cause = cause.getCause()) {
      // The JDK has no exception of its own for a wrong name, so only the thrower shows that fault.
      var frames = cause.getStackTrace();
      if (cause instanceof CertificateExpiredException) {
        return CertificateFault.EXPIRED;
      } else if (frames.length > 0
          && frames[0].getClassName().equals("sun.security.util.HostnameChecker")) {
        return CertificateFault.OTHER_HOST;
      }
    }
    return CertificateFault.UNKNOWN;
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
