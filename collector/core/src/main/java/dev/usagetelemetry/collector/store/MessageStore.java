package dev.usagetelemetry.collector.store;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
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
  private static final Duration RETRY_PAUSE = Duration.ofSeconds(3);

  private record Waiting(StoredMessage message, CompletableFuture<@Nullable Void> stored) {}

  private final DataFolder data;
  private final Clock clock;
  private final BlockingQueue<Waiting> queue = new ArrayBlockingQueue<>(LONGEST_QUEUE);
  private final Thread writer = new Thread(this::write, "message-store");
  private volatile @Nullable OpenDay open;
  private volatile @Nullable Instant downUntil;
  private volatile boolean closed;

  private MessageStore(DataFolder data, Clock clock) {
    this.data = data;
    this.clock = clock;
  }

  /**
   * Opens today's file. Waits a little if another process has it.
   *
   * @throws SQLException if it cannot be opened, for example because another collector has it
   */
  public static MessageStore open(DataFolder data, Clock clock)
      throws SQLException, InterruptedException {
    var store = new MessageStore(data, clock);
    var until = Instant.now().plus(PATIENCE);
    while (store.open == null) {
      try {
        store.open = OpenDay.open(data, store.today());
      } catch (SQLException failure) {
        if (!DayFile.isInUse(failure) || Instant.now().isAfter(until)) {
          throw failure;
        }
        TimeUnit.MILLISECONDS.sleep(200);
      }
    }
    store.writer.start();
    return store;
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

  /** Whether messages can be stored, as far as one knows. */
  @Override
  public boolean isUp() {
    var until = downUntil;
    return !closed && (until == null || clock.instant().isAfter(until));
  }

  /** The current day in UTC, so that it is the same for nodes all over the world. */
  public LocalDate today() {
    return LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC);
  }

  /** The day that is open now, if there is one. */
  synchronized @Nullable OpenDay openDay() {
    return open;
  }

  /**
   * Opens a day for a reader in this process. It waits while the store opens or closes a file: a
   * closed connection cannot be shared, and Windows refuses a file that is still being closed.
   *
   * @return null if the day is over and the store has closed its file
   */
  synchronized @Nullable Connection connect(LocalDate day) throws SQLException {
    var current = open;
    if (current != null && current.day().equals(day)) {
      return current.newConnection();
    }
    // After a failure, the store has closed today's file, and may open it again at any moment.
    // DuckDB would refuse that if this process had opened it only for reading.
    return day.isBefore(today()) ? null : DuckDb.file(data.openDay(day), data.scratch());
  }

  private void write() {
    var group = new ArrayList<Waiting>(LARGEST_GROUP);
    while (!closed || !queue.isEmpty()) {
      try {
        var first = queue.poll(100, TimeUnit.MILLISECONDS);
        yieldToADeletion();
        if (first != null) {
          group.add(first);
          queue.drainTo(group, LARGEST_GROUP - 1);
          write(group);
          group.clear();
        } else {
          closePastDay();
        }
      } catch (InterruptedException unexpected) {
        Thread.currentThread().interrupt();
        return;
      }
    }
    closeDay();
  }

  private void write(List<Waiting> group) {
    try {
      if (!isUp()) {
        throw new SQLException("resting");
      }
      dayOfNow().append(group.stream().map(Waiting::message).toList());
      downUntil = null;
      group.forEach(each -> each.stored().complete(null));
    } catch (SQLException | RuntimeException failure) {
      if (isUp()) {
        downUntil = clock.instant().plus(RETRY_PAUSE);
        LOG.warn("Messages cannot be stored: {}", firstLine(failure));
        closeDay();
      }
      var notStored = new NotStored("the store is down", failure);
      group.forEach(each -> each.stored().completeExceptionally(notStored));
    }
  }

  private synchronized OpenDay dayOfNow() throws SQLException {
    var current = open;
    var today = today();
    if (current != null && current.day().equals(today)) {
      if (current.isInPlace()) {
        return current;
      }
      LOG.warn(
          "The file for {} was removed or replaced, with its messages. It is opened anew", today);
    }
    closeDay();
    var opened = OpenDay.open(data, today);
    open = opened;
    return opened;
  }

  /** Waits until it is done. The open file then keeps a second collector out again. */
  private void yieldToADeletion() {
    if (open != null && data.writingLock().isTaken()) {
      closeDay();
      try {
        var unused = dayOfNow();
      } catch (SQLException | RuntimeException failure) {
        LOG.warn("Today's file cannot be opened after a deletion: {}", firstLine(failure));
      }
    }
  }

  /** Other processes can read a day only when it is closed, and no message may come at night. */
  private void closePastDay() {
    var current = open;
    if (current != null && !current.day().equals(today())) {
      closeDay();
    }
  }

  private synchronized void closeDay() {
    var current = open;
    open = null;
    if (current != null) {
      try {
        current.close();
      } catch (SQLException | RuntimeException failure) {
        LOG.warn("The file for {} could not be closed: {}", current.day(), firstLine(failure));
      }
    }
  }

  private static String firstLine(Throwable failure) {
    return String.valueOf(failure.getMessage()).lines().findFirst().orElse("");
  }

  /** Stores the accepted messages, and closes the file. */
  @Override
  public void close() {
    closed = true;
    try {
      writer.join(TimeUnit.SECONDS.toMillis(30));
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
