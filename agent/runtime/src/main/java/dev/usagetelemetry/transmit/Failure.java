package dev.usagetelemetry.transmit;

/**
 * Why an attempt to send has failed. {@link #toString} is only for people, and has no host name,
 * address or path.
 *
 * @param status the HTTP status from the endpoint or the proxy; 0 if none came
 * @param exception the simple class name of an unexpected exception; otherwise empty
 * @param missingFeature the missing TLS feature that probably caused the failure
 * @param certificate what is wrong with a certificate that is not trusted
 */
public record Failure(
    Kind kind,
    int status,
    String exception,
    MissingFeature missingFeature,
    CertificateFault certificate) {
  public Failure(Kind kind, int status, String exception) {
    this(kind, status, exception, MissingFeature.NOTHING, CertificateFault.UNKNOWN);
  }

  /** A fault that trusting the certificate's authority would not mend. */
  public enum CertificateFault {
    UNKNOWN(""),
    EXPIRED("; it has expired"),
    OTHER_HOST("; it is for another host name");

    private final String words;

    CertificateFault(String words) {
      this.words = words;
    }
  }

  /** A TLS feature that this JVM or the agent does not have, and that an endpoint may need. */
  public enum MissingFeature {
    NOTHING(""),
    CLIENT_CERTIFICATE(
        "; the endpoint has asked for a client certificate, and the agent never presents one"),
    ELLIPTIC_CURVES("; this JVM has no elliptic curves, which need the module jdk.crypto.ec");

    private final String words;

    MissingFeature(String words) {
      this.words = words;
    }
  }

  public enum Kind {
    STATUS("status "),
    REDIRECT("status "),
    UNKNOWN_PRODUCT("the collector does not know this product"),
    OTHER_PRODUCT("this URL is for another product; the collector's root URL takes all products"),
    RECORD_REJECTED("the endpoint rejected the record"),
    RESPONSE_CUT_OFF("the response was cut off"),
    RESPONSE_NOT_HTTP("the response is not HTTP"),
    CONNECTION_BROKEN("connection broken"),
    NO_CONNECTION("no connection"),
    TIMED_OUT("timed out"),
    HOST_NOT_FOUND("host name not found"),
    LOOKUP_STILL_RUNNING("the name lookup of an earlier attempt is still running"),
    LOCALHOST_ELSEWHERE("localhost does not point to this machine"),
    CERTIFICATE_NOT_TRUSTED("certificate not trusted"),
    NO_TRUSTED_CERTIFICATES("this JVM has no trusted certificates"),
    HANDSHAKE_FAILED("TLS handshake failed"),
    NO_TLS("this JVM has no usable TLS"),
    PROXY_STATUS("the proxy answered with status "),
    PROXY_UNUSABLE("the proxy setting cannot be used"),
    PROXY_RESPONSE_TOO_LONG("the proxy's response is too long");

    private final String words;

    Kind(String words) {
      this.words = words;
    }
  }

  private static final int TOO_MANY_REQUESTS = 429;
  private static final int PROXY_AUTHENTICATION_REQUIRED = 407;

  private static final String PASSWORD_SOURCES =
      "; the agent takes a password from https.proxyUser and https.proxyPassword, or from"
          + " HTTPS_PROXY if that names the same host and port";

  public static Failure of(Kind kind) {
    return new Failure(kind, 0, "");
  }

  public static Failure of(Kind kind, int status) {
    return new Failure(kind, status, "");
  }

  static Failure of(CertificateFault fault) {
    return new Failure(Kind.CERTIFICATE_NOT_TRUSTED, 0, "", MissingFeature.NOTHING, fault);
  }

  Failure lacking(MissingFeature cause) {
    return new Failure(kind, status, exception, cause, certificate);
  }

  /**
   * Returns whether the TLS handshake failed, or the connection broke before a complete response
   * head came.
   */
  boolean isRefusedConnection() {
    return kind == Kind.HANDSHAKE_FAILED
        || kind == Kind.CONNECTION_BROKEN
        || kind == Kind.RESPONSE_CUT_OFF;
  }

  public boolean isThrottling() {
    return kind == Kind.STATUS && status == TOO_MANY_REQUESTS;
  }

  /**
   * Returns whether this particular message may have caused the failure, so that another message
   * may get through.
   */
  public boolean mayBeDueToTheMessage() {
    return switch (kind) {
      case STATUS -> !isThrottling();
      case REDIRECT,
          UNKNOWN_PRODUCT,
          OTHER_PRODUCT,
          RECORD_REJECTED,
          RESPONSE_CUT_OFF,
          RESPONSE_NOT_HTTP,
          CONNECTION_BROKEN ->
          true;
      default -> false;
    };
  }

  @Override
  public String toString() {
    return what() + certificate.words + missingFeature.words;
  }

  private String what() {
    return switch (kind) {
      case STATUS -> kind.words + status;
      case PROXY_STATUS ->
          kind.words + status + (status == PROXY_AUTHENTICATION_REQUIRED ? PASSWORD_SOURCES : "");
      case REDIRECT -> kind.words + status + ", redirects are not followed";
      case UNKNOWN_PRODUCT, OTHER_PRODUCT -> Kind.STATUS.words + status + ", " + kind.words;
      case CONNECTION_BROKEN -> kind.words + " (" + exception + ")";
      default -> kind.words;
    };
  }
}
