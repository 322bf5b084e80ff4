package dev.usagetelemetry.ledger;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.usagetelemetry.file.NamedFile;
import dev.usagetelemetry.file.Presence;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Locks a ledger against other writers, in this JVM and in other processes. */
final class LedgerLock {

  private static final Duration RETRY_INTERVAL = Duration.ofMillis(10);

  private LedgerLock() {}

  /**
   * Takes the lock, waiting until it is free. A writer holds it only for one line.
   *
   * @param file the lock file, created if it does not exist
   * @return a handle that releases the lock when it is closed
   * @throws IOException if the lock is still held after the timeout
   */
  static Closeable take(Path file, Duration timeout) throws IOException {
    if (Presence.of(file.toFile()) != Presence.NOT_THERE) {
      // Refuse a pipe: opening one for writing would wait for a reader.
      NamedFile.firstBytes(file.toFile(), 1);
    }
    var channel = FileChannel.open(file, CREATE, WRITE, NOFOLLOW_LINKS);
    try {
      var end = System.nanoTime() + timeout.toNanos();
      while (tried(channel) == null) {
        if (System.nanoTime() > end || Thread.currentThread().isInterrupted()) {
          throw new Locked();
        }
        LockSupport.parkNanos(RETRY_INTERVAL.toNanos());
      }
      return channel;
    } catch (IOException | RuntimeException notTaken) {
      channel.close();
      throw notTaken;
    }
  }

  private static @Nullable FileLock tried(FileChannel channel) throws IOException {
    try {
      return channel.tryLock();
    } catch (OverlappingFileLockException lockedInThisJvm) {
      return null;
    }
  }

  static final class Locked extends IOException {

    Locked() {
      super("another writer has locked the ledger");
    }
  }
}
