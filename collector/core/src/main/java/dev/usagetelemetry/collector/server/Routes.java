package dev.usagetelemetry.collector.server;

import static java.util.Objects.requireNonNullElse;

import dev.usagetelemetry.collector.intake.Intake;
import dev.usagetelemetry.collector.intake.NoticeReplies;
import dev.usagetelemetry.collector.intake.Post;
import dev.usagetelemetry.collector.intake.RefusedRequest;
import dev.usagetelemetry.collector.intake.Reply;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Routes each request: a GET or HEAD to a document, and a POST of messages to the intake. */
final class Routes {

  private static final Logger LOG = LoggerFactory.getLogger(Routes.class);
  private static final Set<HttpMethod> READS = Set.of(HttpMethod.GET, HttpMethod.HEAD);

  /**
   * Matches the paths that accept messages: {@code /} and {@code /PRODUCT}, each optionally
   * followed by the {@code /v1/logs} that OpenTelemetry's exporters append.
   */
  private static final Pattern ENDPOINT = Pattern.compile("/|(?:/([^/]+))??(/v1/logs)?");

  /**
   * Matches the paths that anybody may read without the password. It is an allowlist, so a path
   * that is added later is protected by default.
   */
  private static final Pattern OPEN =
      Pattern.compile("/health(/live|/ready)?|/what-we-collect/[^/]+|/notices/[^/]+");

  private final Supplier<Documents> documents;

  /** Null in a process that receives no messages over HTTP. */
  private final @Nullable Intake intake;

  Routes(Supplier<Documents> documents, @Nullable Intake intake) {
    this.documents = documents;
    this.intake = intake;
  }

  /**
   * Returns whose credentials a request needs. If this process receives messages, a POST needs only
   * the senders' token, which is safe because it never returns the page.
   */
  Audience audience(HttpServerRequest request) {
    if (intake != null && request.method().equals(HttpMethod.POST)) {
      return Audience.SENDERS;
    }
    return asksForNotices(request)
            || (READS.contains(request.method()) && OPEN.matcher(path(request)).matches())
        ? Audience.ANYBODY
        : Audience.READERS;
  }

  boolean hasPage() {
    return documents.get().at("/").isPresent();
  }

  /**
   * Returns the reply to a request without the right credentials. If this process receives
   * messages, a POST is also counted as refused.
   */
  Reply refusal(HttpServerRequest request, RefusedRequest refused) {
    return intake != null && request.method().equals(HttpMethod.POST)
        ? intake.refuseUnauthorized(post(request), refused)
        : Reply.failed(refused);
  }

  /**
   * Replies to a request whose credentials have already been checked against its {@link #audience}.
   */
  void answer(HttpServerRequest request) {
    reply(request)
        .recover(failure -> Future.succeededFuture(Reply.failed(failure)))
        .onSuccess(reply -> reply.to(request))
        .onFailure(bug -> LOG.warn("A request has no answer", bug));
  }

  private Future<Reply> reply(HttpServerRequest request) {
    var path = path(request);
    var document = documents.get().at(path);
    var isEndpoint = ENDPOINT.matcher(path).matches();
    var post = post(request);
    if (intake != null && asksForNotices(request)) {
      return Future.succeededFuture(intake.notices(post));
    } else if (document.isPresent() && READS.contains(request.method())) {
      return document.get().apply(request.headers());
    } else if (intake == null) {
      return Future.succeededFuture(
          document.isPresent()
              ? Reply.notAllowed("GET, HEAD")
              : Reply.text(404, "there is nothing here"));
    } else if (isEndpoint && request.method().equals(HttpMethod.POST)) {
      return intake.receive(request, post);
    } else if (document.isPresent()) {
      return Future.succeededFuture(Reply.notAllowed("GET, HEAD"));
    } else if (intake.knows(post.product()) || (post.product().isEmpty() && post.isAtLogsPath())) {
      return Future.succeededFuture(Reply.notAllowed("POST"));
    }
    if (request.method().equals(HttpMethod.POST)) {
      intake.countMisdirected(post);
    }
    return Future.succeededFuture(Reply.text(404, "there is nothing here"));
  }

  /**
   * Returns whether a request is a GET to a URL for messages, with the header that asks for notices
   * (such as advisories). The agent's command line sends it, and the same URL may also serve the
   * page.
   */
  private boolean asksForNotices(HttpServerRequest request) {
    if (intake == null
        || !request.method().equals(HttpMethod.GET)
        || !NoticeReplies.areAskedFor(request.headers())) {
      return false;
    }
    var path = path(request);
    return path.equals("/")
        || (ENDPOINT.matcher(path).matches() && documents.get().at(path).isEmpty());
  }

  private static Post post(HttpServerRequest request) {
    var endpoint = ENDPOINT.matcher(path(request));
    return endpoint.matches()
        ? Post.of(
            requireNonNullElse(endpoint.group(1), ""), endpoint.group(2) != null, request.headers())
        : Post.of("", false, request.headers());
  }

  private static String path(HttpServerRequest request) {
    var path = requireNonNullElse(request.path(), "");
    return path.length() > 1 && path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
  }
}
