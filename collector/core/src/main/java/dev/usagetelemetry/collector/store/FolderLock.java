package dev.usagetelemetry.collector.store;

import static java.util.Objects.requireNonNull;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * Lets {@link Deletion} work beside other processes. They share a lock, and a deletion takes it
 * alone. The system frees the locks of a process that is killed.
 */
final class FolderLock {
  private final Path file;

  /**
   * A file's lock belongs to the process, which loses it when any thread closes that file. So they
   * use one channel.
   */
  private @Nullable FileChannel channel;

  private int holders;

  FolderLock(Path file) {
    this.file = file;
  }

  /**
   * Waits for a deletion to end. A copy of a folder that this user can only read may have no lock.
   */
  Closeable share() throws IOException {
    return Files.isReadable(file) ? hold(true) : () -> {};
  }

  /**
   * Takes the lock alone, once all others have released it. A backup has no lock, and no writer.
   */
  Closeable take() throws IOException {
    return Files.notExists(file) ? () -> {} : hold(false);
  }

  private synchronized Closeable hold(boolean isShared) throws IOException {
    if (holders == 0) {
      var opened =
          FileChannel.open(file, isShared ? StandardOpenOption.READ : StandardOpenOption.WRITE);
      try {
        var unused = opened.lock(0, Long.MAX_VALUE, isShared);
      } catch (IOException | RuntimeException failure) {
        opened.close();
        throw failure;
      }
      channel = opened;
    }
    holders++;
    return this::release;
  }

  private synchronized void release() throws IOException {
    if (--holders == 0) {
      requireNonNull(channel).close();
    }
  }

  /** Whether another process has it alone. */
  synchronized boolean isTaken() {
    if (holders > 0) {
      return false;
    }
    try (var probe = FileChannel.open(file);
        var free = probe.tryLock(0, Long.MAX_VALUE, true)) {
      return free == null;
    } catch (IOException | OverlappingFileLockException unknown) {
      return false;
    }
  }
}
