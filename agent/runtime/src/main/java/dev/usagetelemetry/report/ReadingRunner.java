package dev.usagetelemetry.report;

import dev.usagetelemetry.debug.SwallowedErrors;
import dev.usagetelemetry.instrument.AgentThread;
import dev.usagetelemetry.reflect.ReadingFailed;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Runs tasks that read from a server one after another, with a timeout for each and one for all.
 * Each gets a thread that can be abandoned, since a getter may hang. A stuck task is not started
 * again. Not thread-safe.
 *
 * <p>A late thread is not interrupted, since Java would then close a file that the server's code is
 * reading. The task checks {@link AgentThread#isCancelled} instead.
 */
public final class ReadingRunner {

  private final Duration timeoutPerReading;
  private final Duration totalTimeout;
  private final SwallowedErrors swallowed;
  private final Map<String, Future<?>> underWay = new HashMap<>();

  public ReadingRunner(
      Duration timeoutPerReading, Duration totalTimeout, SwallowedErrors swallowed) {
    this.timeoutPerReading = timeoutPerReading;
    this.totalTimeout = totalTimeout;
    this.swallowed = swallowed;
  }

  /**
   * Runs the readings within the total timeout, and returns the results of those that succeed, by
   * name and in order. Never throws. An interrupt skips the remaining readings and stays set.
   *
   * @param leftOut receives the reason for each missing result
   */
  <T> Map<String, T> collect(Map<String, Callable<T>> readings, Map<String, String> leftOut) {
    var results = new LinkedHashMap<String, T>();
    var end = System.nanoTime() + totalTimeout.toNanos();
    for (var reading : readings.entrySet()) {
      var nanos = Math.min(end - System.nanoTime(), timeoutPerReading.toNanos());
      var failure = read(reading.getKey(), reading.getValue(), nanos, results);
      if (failure != null) {
        leftOut.put(reading.getKey(), failure);
      }
    }
    return results;
  }

  /**
   * Runs a single reading, such as that of a product's own switch. Any thread may call this.
   *
   * @throws ReadingFailed if the reading fails, times out, or is still stuck from an earlier call
   */
  public synchronized <T> T readOne(String name, Callable<T> reading) {
    var results = new HashMap<String, T>();
    var failure =
        isStuck(name) ? "took too long" : read(name, reading, timeoutPerReading.toNanos(), results);
    var result = results.get(name);
    if (result == null) {
      throw new ReadingFailed(failure == null ? "" : failure);
    }
    return result;
  }

  boolean isStuck(String name) {
    var earlier = underWay.get(name);
    return earlier != null && !earlier.isDone();
  }

  /**
   * Runs one task with a timeout and puts its value into {@code results}. Returns why it failed, or
   * null on success.
   */
  private <T> @Nullable String read(
      String name, Callable<T> reading, long nanos, Map<String, T> results) {
    if (isStuck(name)) {
      return "is still being read for an earlier report";
    } else if (nanos <= 0 || Thread.currentThread().isInterrupted()) {
      return "had no time left after other readings";
    }
    var task = new FutureTask<>(() -> noting(name, reading));
    var reader = AgentThread.of("usage-telemetry-reader", task);
    try {
      reader.start();
      underWay.put(name, task);
      results.put(name, task.get(nanos, TimeUnit.NANOSECONDS));
      return null;
    } catch (TimeoutException late) {
      return "took too long";
    } catch (ExecutionException failed) {
      return reason(Objects.requireNonNull(failed.getCause()));
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      return "was interrupted";
    } catch (RuntimeException | OutOfMemoryError e) {
      swallowed.note("starting a reader", e);
      // Java throws OutOfMemoryError when the operating system has no more threads.
      return "could not get a thread";
    } finally {
      reader.cancel();
      if (task.isDone()) {
        underWay.remove(name);
      }
    }
  }

  /**
   * Runs a reading, and records any failure for the debug file before rethrowing it, since after a
   * timeout no other thread would see it.
   */
  private <T> T noting(String name, Callable<T> reading) throws Exception {
    try {
      return reading.call();
    } catch (Throwable failure) {
      swallowed.note("reading " + name, failure);
      throw failure;
    }
  }

  /**
   * Describes a failure without the message of a foreign exception, which may hold the server's
   * data.
   */
  static String reason(Throwable failure) {
    return failure instanceof ReadingFailed known
        ? known.describe()
        : "threw " + failure.getClass().getName();
  }
}
