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

/** What the files of one option say, or what they said when they could last be read. */
final class Reloaded<T> {
  private static final Logger LOG = LoggerFactory.getLogger(Reloaded.class);

  /** Reads the files. */
  interface Reader<T> {
    /**
     * Throws if one is broken.
     *
     * @param before null at the start
     */
    T read(@Nullable T before, Consumer<String> warnings) throws IOException;
  }

  private final String option;
  private final FileWatch files;
  private final Reader<T> reader;
  private final AtomicInteger failed = new AtomicInteger();
  private T value;

  /** Reads them for the first time, when there is no good state to keep. */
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
   * Reads the files if they have changed, and says whether there is a new value.
   *
   * @param isOutdated whether anything else that the value is made from has changed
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
