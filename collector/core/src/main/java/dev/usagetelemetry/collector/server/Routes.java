package dev.usagetelemetry.collector.server;

import static java.util.Objects.requireNonNullElse;

import dev.usagetelemetry.collector.intake.Intake;
import dev.usagetelemetry.collector.intake.NoticeReplies;
import dev.usagetelemetry.collector.intake.Post;
import dev.usagetelemetry.collector.intake.Reply;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.util.Set;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds who answers a request: documents are read, and messages are posted to their product. */
final class Routes implements Handler<HttpServerRequest> {

  private static final Logger LOG = LoggerFactory.getLogger(Routes.class);
  private static final Set<HttpMethod> READS = Set.of(HttpMethod.GET, HttpMethod.HEAD);

  /** {@code /}, {@code /PRODUCT}, and both with the end that OpenTelemetry's exporters add. */
  private static final Pattern ENDPOINT = Pattern.compile("/|(?:/([^/]+))??(/v1/logs)?");

  private final Documents documents;
  private final Intake intake;

  Routes(Documents documents, Intake intake) {
    this.documents = documents;
    this.intake = intake;
  }

  @Override
  public void handle(HttpServerRequest request) {
    reply(request)
        .recover(failure -> Future.succeededFuture(Reply.failed(failure)))
        .onSuccess(reply -> reply.to(request))
        .onFailure(bug -> LOG.warn("A request has no answer", bug));
  }

  private Future<Reply> reply(HttpServerRequest request) {
    var path = requireNonNullElse(request.path(), "").replaceFirst("(?<=.)/$", "");
    var document = documents.at(path);
    var endpoint = ENDPOINT.matcher(path);
    var isEndpoint = endpoint.matches();
    var product = isEndpoint ? requireNonNullElse(endpoint.group(1), "") : "";
    if (isEndpoint
        && request.method().equals(HttpMethod.GET)
        && NoticeReplies.areAskedFor(request.headers())
        && (document.isEmpty() || product.isEmpty())) {
      return Future.succeededFuture(intake.notices(Post.of(product, false, request.headers())));
    } else if (document.isPresent() && READS.contains(request.method())) {
      return document.get().apply(request.headers());
    } else if (isEndpoint && request.method().equals(HttpMethod.POST)) {
      return intake.receive(
          request, Post.of(product, endpoint.group(2) != null, request.headers()));
    } else if (document.isPresent()) {
      return Future.succeededFuture(Reply.notAllowed("GET, HEAD"));
    } else if (isEndpoint
        && (intake.knows(product) || (product.isEmpty() && endpoint.group(2) != null))) {
      return Future.succeededFuture(Reply.notAllowed("POST"));
    }
    if (request.method().equals(HttpMethod.POST)) {
      intake.countMisdirected(Post.of("", false, request.headers()));
    }
    return Future.succeededFuture(Reply.text(404, "there is nothing here"));
  }
}
