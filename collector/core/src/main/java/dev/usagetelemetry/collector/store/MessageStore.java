package dev.usagetelemetry.collector.store;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores messages in small groups: all messages that arrive while one group is written to disk form
 * the next one. Only one thread writes, so that nobody else changes the file of a day.
 */
public final class MessageStore implements Destination, AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(MessageStore.class);
  private static final int LONGEST_QUEUE = 2_000;
  private static final int LARGEST_GROUP = 500;

  /** {@code publish} may have today's file for as long as it copies it. */
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  /** After a full disk, DuckDB must be reopened and reads its log: too slow for each message. */
  private static final Duration RETRY_PAUSE = Duration.ofSeconds(2);

  /** A message waits so long for a deletion. Its sender has given up by then. */
  private static final Duration LONG_DELETION = Duration.ofSeconds(15);

  private record Waiting(StoredMessage message, CompletableFuture<@Nullable Void> stored) {}

  private final DataFolder data;
  private final Clock clock;
  private final BlockingQueue<Waiting> queue = new ArrayBlockingQueue<>(LONGEST_QUEUE);
  private final Thread thread = new Thread(this::write, "message-store");
  private final DayWriter writer;
  private volatile boolean isDown;
  private volatile boolean closed;
  private long failedAt;

  private MessageStore(DataFolder data, Clock clock) {
    this.data = data;
    this.clock = clock;
    this.writer = new DayWriter(data);
  }

  /**
   * Opens today's file. Waits a little if another process has it. On a full disk, the store begins
   * as down, so that its collector can remove old days and serve its page.
   *
   * @throws SQLException if it cannot be opened, for example because another collector has it
   */
  public static MessageStore open(DataFolder data, Clock clock)
      throws SQLException, InterruptedException {
    var store = new MessageStore(data, clock);
    NativeLibrary.load(data.scratch());
    try {
      store.openToday();
      Disk.probe(data);
    } catch (SQLException failure) {
      if (DayFile.isInUse(failure) || !Disk.explains(failure, data)) {
        throw failure;
      }
      store.fail(failure);
    } catch (IOException failure) {
      store.fail(failure);
    }
    store.thread.start();
    return store;
  }

  private void openToday() throws SQLException, InterruptedException {
    var began = System.nanoTime();
    while (true) {
      try {
        writer.write(today(), day -> {});
        return;
      } catch (SQLException failure) {
        if (!DayFile.isInUse(failure) || hasPassed(PATIENCE, began)) {
          throw failure;
        }
        TimeUnit.MILLISECONDS.sleep(200);
      }
    }
  }

  /**
   * Stores a message. It is on disk only when the future completes.
   *
   * @throws NotStored if the queue is full or the store is down
   */
  @Override
  public CompletionStage<@Nullable Void> store(StoredMessage message) throws NotStored {
    if (!isUp()) {
      throw new NotStored("the store is down");
    }
    var waiting = new Waiting(message, new CompletableFuture<>());
    if (!queue.offer(waiting)) {
      throw new NotStored("the queue is full");
    }
    return waiting.stored();
  }

  /** Whether messages can be stored. After a failure, that is false until a write has worked. */
  @Override
  public boolean isUp() {
    return !closed && !isDown;
  }

  /** The current day in UTC, so that it is the same for nodes all over the world. */
  public LocalDate today() {
    return LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC);
  }

  /** For the readers in this process. */
  public DayWriter writer() {
    return writer;
  }

  private void write() {
    var group = new ArrayList<Waiting>(LARGEST_GROUP);
    try (writer) {
      while (!closed || !queue.isEmpty()) {
        var first = queue.poll(100, TimeUnit.MILLISECONDS);
        if (first != null) {
          group.add(first);
        }
        yieldToADeletion(group);
        if (isDown && !closed && hasPassed(RETRY_PAUSE, failedAt)) {
          probe();
        }
        queue.drainTo(group, LARGEST_GROUP - group.size());
        if (group.isEmpty()) {
          writer.closeUnless(today());
        } else {
          write(group);
        }
      }
    } catch (InterruptedException unexpected) {
      Thread.currentThread().interrupt();
    }
  }

  /** Answers each message of a group, and empties the group. */
  private void write(List<Waiting> group) {
    try {
      if (!isDown) {
        writer.write(today(), day -> day.append(group.stream().map(Waiting::message).toList()));
        group.forEach(each -> each.stored().complete(null));
        group.clear();
      }
    } catch (SQLException | RuntimeException failure) {
      fail(failure);
    }
    refuse(group);
  }

  private static void refuse(List<Waiting> group) {
    group.forEach(each -> each.stored().completeExceptionally(new NotStored("the store is down")));
    group.clear();
  }

  private void fail(Exception failure) {
    if (!isDown) {
      LOG.warn("Messages cannot be stored: {}", Disk.cause(failure, data));
    }
    isDown = true;
    failedAt = System.nanoTime();
  }

  /** A load balancer sends no message to a collector that is not ready, so it has to try itself. */
  private void probe() {
    try {
      Disk.probe(data);
      writer.write(today(), OpenDay::writeFormat);
      isDown = false;
      LOG.info("Messages can be stored again");
    } catch (IOException | SQLException | RuntimeException failure) {
      fail(failure);
    }
  }

  /** Waits until it is done. The open file then keeps a second collector out again. */
  private void yieldToADeletion(List<Waiting> group) throws InterruptedException {
    if (!data.writingLock().isTaken()) {
      return;
    }
    writer.close();
    var wasDown = isDown;
    var began = System.nanoTime();
    while (data.writingLock().isTaken() && !(closed && isDown)) {
      TimeUnit.MILLISECONDS.sleep(50);
      if (!isDown && hasPassed(LONG_DELETION, began)) {
        isDown = true;
        LOG.warn("A deletion has today's file. Messages get 503 until it is done");
      }
      if (isDown) {
        queue.drainTo(group);
        refuse(group);
      }
    }
    if (!closed) {
      isDown = wasDown;
      try {
        writer.write(today(), day -> {});
      } catch (SQLException | RuntimeException failure) {
        fail(failure);
      }
    }
  }

  private static boolean hasPassed(Duration time, long since) {
    return System.nanoTime() - since >= time.toNanos();
  }

  /** Stores the accepted messages, and closes the file. */
  @Override
  public void close() {
    closed = true;
    try {
      thread.join(TimeUnit.SECONDS.toMillis(30));
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
