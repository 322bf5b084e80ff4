package dev.usagetelemetry.logging;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.FileHandler;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;

/** Records the lines of the JDK logger that the agent uses, which also go to a file. */
final class JulProbe extends Handler implements AutoCloseable {

  /** The probe has a file, and a handler of its own that keeps the texts. */
  static final Reach REACH = Reach.LOG_AND_UNKNOWN;

  final Logger logger = Logger.getLogger(LogRoute.LOGGER);
  final List<String> texts = new ArrayList<>();
  final List<String> sources = new ArrayList<>();
  Runnable onPublish = () -> {};

  private final Path path;
  final Handler file;

  JulProbe() {
    try {
      path = Files.createTempFile("probe", ".log");
      file = new FileHandler(path.toString());
    } catch (IOException noFile) {
      throw new UncheckedIOException(noFile);
    }
    logger.addHandler(file);
    logger.setUseParentHandlers(false);
    logger.setLevel(Level.INFO);
    logger.addHandler(this);
  }

  @Override
  public void publish(LogRecord entry) {
    texts.add(new SimpleFormatter().formatMessage(entry));
    sources.add(entry.getSourceClassName());
    onPublish.run();
  }

  @Override
  public void flush() {}

  @Override
  public void close() {
    logger.removeHandler(this);
    logger.removeHandler(file);
    file.close();
    path.toFile().delete();
  }
}
