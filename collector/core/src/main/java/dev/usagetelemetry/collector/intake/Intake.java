package dev.usagetelemetry.collector.intake;

import dev.usagetelemetry.collector.store.Destination;
import dev.usagetelemetry.collector.store.NotStored;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.time.Clock;
import java.util.ArrayList;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Receives messages. Each is read, stored, and answered when it is on disk. Only reading needs a
 * thread, and no reader of the page uses these threads.
 */
public final class Intake {

  /** At the pace of 1,000 messages a second, they wait for two seconds. */
  private static final int MOST_AT_A_TIME = 2_000;

  /** Of a batch, which may have more messages than the store lets wait. */
  private static final int PORTION = 500;

  /** Four, since a Kafka that is down holds each for some seconds. */
  private static final int WORKERS = Math.max(4, Runtime.getRuntime().availableProcessors());

  /** The sender has given up by then. */
  private static final long PATIENCE_SECONDS = 15;

  /** Between two stored counts of refusals, so that a flood of them fills no disk. */
  private static final long REFUSALS_MILLIS = 10_000;

  private final Vertx engine;
  private final WorkerExecutor workers;
  private final AddressBudget budget;
  private final Senders senders;
  private final Supplier<MessageReader> reader;
  private final Destination store;
  private final MessageCounts counts;
  private final Refusals refusals;
  private final Supplier<NoticeReplies> notices;
  private final AtomicInteger atWork = new AtomicInteger();
  private final AtomicLong bytesAtWork = new AtomicLong();

  /**
   * Starts its workers.
   *
   * @param mostInAMinute messages from one address, 0 for no limit
   * @param proxies whose headers tell the address of a sender
   */
  public Intake(
      Vertx engine,
      int mostInAMinute,
      Networks proxies,
      Supplier<MessageReader> reader,
      Destination store,
      MeterRegistry metrics,
      Supplier<NoticeReplies> notices) {
    reader.get().prepare();
    this.engine = engine;
    this.workers = engine.createSharedWorkerExecutor("intake", WORKERS);
    this.budget = new AddressBudget(mostInAMinute, Clock.systemUTC());
    this.senders = new Senders(proxies);
    this.reader = reader;
    this.store = store;
    this.counts = new MessageCounts(metrics);
    this.notices = notices;
    this.refusals = new Refusals(metrics, reader, store);
    for (var product : reader.get().productIds()) {
      reader.get().expect(product);
      refusals.expect(product);
      counts.expect(product);
    }
    engine.setPeriodic(REFUSALS_MILLIS, now -> engine.executeBlocking(refusals::store));
  }

  /** Stores what it has counted. Call it after the last answer. */
  public void finish() {
    refusals.store().join();
  }

  /** Counts a post to a path that takes no messages. */
  public void countMisdirected(Post post) {
    refusals.count(post, RefusedRequest.unknownProduct());
  }

  /** Receives messages. A refusal is an answer in the sender's protocol. */
  public Future<Reply> receive(HttpServerRequest request, Post post) {
    return admit(request, post)
        .onFailure(failure -> refusals.count(post, Reply.refusal(failure)))
        .otherwise(failure -> failed(post, failure));
  }

  /** Counts and answers a post that lacks the senders' token. */
  public Reply refuseStranger(Post post, RefusedRequest refused) {
    refusals.countStranger(post, refused);
    return failed(post, refused);
  }

  private static Reply failed(Post post, Throwable failure) {
    return post.otlp()
        .map(encoding -> Reply.failed(failure, encoding))
        .orElseGet(() -> Reply.failed(failure));
  }

  private Future<Reply> admit(HttpServerRequest request, Post post) {
    var sender = senders.address(request.remoteAddress().hostAddress(), request.headers());
    if (!budget.allows(sender)) {
      return Future.failedFuture(new RefusedRequest(429, "too many messages per minute"));
    } else if (atWork.get() >= MOST_AT_A_TIME) {
      return Future.failedFuture(RefusedRequest.tooBusy());
    }
    atWork.incrementAndGet();
    var held = new HeldBytes(bytesAtWork);
    return MessageBody.of(request, engine, post.longest(), held)
        .compose(body -> store(post, body, held))
        .eventually(
            () -> {
              atWork.decrementAndGet();
              return Future.succeededFuture();
            });
  }

  private Future<Reply> store(Post post, Buffer body, HeldBytes held) {
    return workers
        .executeBlocking(() -> store(read(post, body, held), 0), false)
        .compose(stored -> stored)
        .onComplete(done -> held.release())
        .timeout(PATIENCE_SECONDS, TimeUnit.SECONDS);
  }

  private Batch read(Post post, Buffer body, HeldBytes held) throws RefusedRequest {
    var batch =
        Batch.read(post, body.getBytes(), reader.get(), held, bad -> refusals.count(post, bad));
    return new Batch(batch.messages(), notices.get().after(batch, post));
  }

  /** Stores a portion, and the next one when that is on disk. Runs on a worker. */
  private Future<Reply> store(Batch batch, int from) throws NotStored {
    var messages = batch.messages();
    var end = Math.min(from + PORTION, messages.size());
    var stored = new ArrayList<CompletableFuture<?>>();
    for (var message : messages.subList(from, end)) {
      var product = message.product();
      stored.add(store.store(message).thenRun(() -> counts.count(product)).toCompletableFuture());
    }
    var portion =
        Future.fromCompletionStage(
            CompletableFuture.allOf(stored.toArray(CompletableFuture<?>[]::new)),
            engine.getOrCreateContext());
    if (end == messages.size()) {
      return portion.map(batch.reply());
    }
    return portion
        .compose(done -> workers.executeBlocking(() -> store(batch, end), false))
        .compose(rest -> rest);
  }

  /** The notices of the product whose messages would be posted like this. */
  public Reply notices(Post asIfPosted) {
    return notices.get().of(reader.get().productOf(asIfPosted.product(), asIfPosted.named()));
  }

  /** Whether it takes messages of a product. */
  public boolean knows(String product) {
    return reader.get().knows(product);
  }
}
