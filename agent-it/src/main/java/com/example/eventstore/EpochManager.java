package com.example.eventstore;

import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** Remembers the first epoch and the number of the last. */
final class EpochManager {

  /**
   * One term of a leader.
   *
   * @param number counts from 1
   * @param id of the record that begins it
   */
  record Epoch(int number, UUID id) {}

  /** Completed when the log is read, which can be long after the node was constructed. */
  private final CompletableFuture<Epoch> first = new CompletableFuture<>();

  private volatile int lastEpochNumber;

  synchronized void begin(UUID id) {
    var epoch = new Epoch(lastEpochNumber + 1, id);
    first.complete(epoch);
    lastEpochNumber = epoch.number();
  }

  CompletableFuture<Epoch> first() {
    return first;
  }

  int lastEpochNumber() {
    return lastEpochNumber;
  }
}
