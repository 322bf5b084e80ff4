package dev.usagetelemetry.ledger;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.usagetelemetry.file.OpenFiles;
import dev.usagetelemetry.file.UnusableFile;
import dev.usagetelemetry.instrument.AgentThread;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Appends each message to a file, for people who have to account for what was sent. Every entry has
 * its number and the hash of the previous line, so an edit breaks the chain. The chain has no
 * secret key, so only a hash noted elsewhere ({@code --last}) reveals a cut-off end or a rewritten
 * file.
 *
 * <p>Several JVMs may share one file, under a lock. A file that is not a ledger is never written,
 * renamed or deleted.
 */
public final class Ledger {

  private static final Duration LOCK_TIMEOUT = AgentThread.timeoutOfSeconds(5);

  private final LedgerFiles files;
  private final Duration timeout;

  /**
   * Whether this object has written an entry, which proves that the file is not the host
   * application's.
   */
  private boolean hasWritten;

  /** Creates a ledger. The file need not exist, but its folder must. */
  public Ledger(Path file) {
    this(new LedgerFiles(file), LOCK_TIMEOUT);
  }

  Ledger(LedgerFiles files, Duration timeout) {
    this.files = files;
    this.timeout = timeout;
  }

  /**
   * Appends an entry, and returns when it is on disk.
   *
   * @throws NotALedger if the file holds something else, or the host application uses it
   * @throws IOException if the write fails or the lock times out; the file then has no part of the
   *     entry
   */
  public void append(Entry entry) throws IOException {
    try {
      appendNow(entry);
    } catch (UnusableFile maybeRotated) {
      appendNow(entry);
    }
  }

  /**
   * Returns whether the newest ledger file with entries contains this notice (such as an advisory's
   * log line); false if it cannot be read.
   */
  boolean has(String notice) {
    var quoted = Entry.quoted(notice);
    try {
      var lock = lock();
      try {
        var isFound = new AtomicBoolean();
        end(line -> isFound.compareAndSet(false, line.text().contains(quoted)));
        return isFound.get();
      } finally {
        lock.close();
      }
    } catch (IOException reportedByAppend) {
      return false;
    }
  }

  private Closeable lock() throws IOException {
    if (OpenFiles.isStandardStream(files.file().toFile())) {
      throw new NotALedger();
    }
    SharedAccess.createLike(files.file(), files.lock());
    return LedgerLock.take(files.lock(), timeout);
  }

  private LedgerFiles.End end(Consumer<LedgerLine> each) throws IOException {
    // A file that this process has open for writing or has locked belongs to the host application.
    // Do not even read it, since closing it would release the host's locks.
    var file = files.file().toFile();
    if (!hasWritten && file.exists() && OpenFiles.isInUse(file)) {
      throw new NotALedger();
    }
    return files.end(each);
  }

  private void appendNow(Entry entry) throws IOException {
    var lock = lock();
    try {
      var end = end(line -> {});
      var last = end.last();
      var isClosed = last == null || last.isClosed();
      if (isClosed && files.isFull()) {
        files.rotate();
      }
      var before = last == null ? Entry.NO_PREVIOUS_HASH : last.hash();
      var line = entry.line(end.number() + 1, before);
      write((isClosed ? "" : "\n") + line + "\n");
      hasWritten = true;
    } finally {
      lock.close();
    }
  }

  /** Appends the text completely or not at all, as far as the file system allows. */
  private void write(String text) throws IOException {
    try (var out = FileChannel.open(files.file(), CREATE, WRITE, SYNC)) {
      var begin = out.size();
      try {
        var bytes = ByteBuffer.wrap(text.getBytes(UTF_8));
        for (var at = begin; bytes.hasRemaining(); ) {
          at += out.write(bytes, at);
        }
      } catch (IOException diskIsFull) {
        out.truncate(begin);
        throw diskIsFull;
      }
    }
  }
}
