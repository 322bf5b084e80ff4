package dev.usagetelemetry.collector.cli;

import dev.usagetelemetry.collector.reload.FileWatch;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A value that is read from the files of one option, and read again when they change. If reading
 * fails, the last good value stays.
 */
final class Reloaded<T> {
  private static final Logger LOG = LoggerFactory.getLogger(Reloaded.class);

  interface Reader<T> {
    /**
     * Reads the value from the files.
     *
     * @param before the previous value, or null for the first read
     */
    T read(@Nullable T before, Consumer<String> warnings) throws IOException;
  }

  private final String option;
  private final FileWatch files;
  private final Reader<T> reader;
  private final AtomicInteger failed = new AtomicInteger();
  private T value;

  /**
   * Reads the files for the first time, and throws on failure, because there is no earlier value to
   * keep.
   */
  Reloaded(String option, List<Path> paths, MeterRegistry metrics, Reader<T> reader)
      throws IOException {
    this.option = option;
    this.files = new FileWatch(paths);
    this.reader = reader;
    this.value = reader.read(null, LOG::warn);
    metrics.gauge("telemetry.reload.failed", Tags.of("option", option), failed);
  }

  T get() {
    return value;
  }

  /**
   * Reads the files again if they have changed, and returns true if it did so successfully.
   *
   * @param isOutdated true to force a read, because another input of the value has changed
   */
  boolean refresh(boolean isOutdated) {
    var hasChanged = files.hasChanged();
    if (!hasChanged && !isOutdated) {
      return false;
    }
    var warnings = new ArrayList<String>();
    try {
      value = reader.read(value, warnings::add);
    } catch (IOException | RuntimeException | OutOfMemoryError broken) {
      if (failed.getAndSet(1) == 0 || hasChanged) {
        LOG.warn("--{} keeps its last good state: {}", option, FailureText.of(broken));
      }
      return false;
    }
    failed.set(0);
    warnings.forEach(LOG::warn);
    if (hasChanged) {
      LOG.info("--{} was read again", option);
    }
    return true;
  }
}
