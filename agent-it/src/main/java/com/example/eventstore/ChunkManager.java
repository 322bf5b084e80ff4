package com.example.eventstore;

import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Numbers the chunks, and knows the one that is being written. */
final class ChunkManager {

  /**
   * A file of the log, 256 MiB when complete.
   *
   * @param number counts from 0
   * @param file its path
   */
  record Chunk(int number, Path file) {}

  private final AtomicInteger count = new AtomicInteger();
  private volatile @Nullable Chunk active;

  synchronized void add(Path file) {
    active = new Chunk(count.getAndIncrement(), file);
  }

  @Nullable Chunk active() {
    return active;
  }
}
