package com.example.eventstore;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.UUID;

/** The log: chunks hold the events, and an epoch begins when a node becomes the leader. */
final class Database extends Component {

  // What is on disk before the node starts, so that it sends the reference message.
  private static final int PAST_EPOCHS = 28;
  private static final String FIRST_EPOCH_ID = "b02f1ba6-98a3-473f-ade7-dcd1476b2149";
  private static final int FULL_CHUNKS = 2;

  private final Path directory;
  private final EpochManager epochs = new EpochManager();
  private final ChunkManager chunks = new ChunkManager();
  private final Scavenger scavenger = new Scavenger();

  Database(Path directory) {
    super("Database");
    this.directory = directory;
  }

  @Override
  protected void onStart() {
    try {
      Files.createDirectories(directory);
    } catch (IOException unwritable) {
      throw new UncheckedIOException(unwritable);
    }
    for (var i = 0; i <= FULL_CHUNKS; i++) {
      chunks.add(directory.resolve(String.format(Locale.ROOT, "chunk-%06d.000000", i)));
    }
    for (var i = 0; i < PAST_EPOCHS; i++) {
      epochs.begin(i == 0 ? UUID.fromString(FIRST_EPOCH_ID) : UUID.randomUUID());
    }
  }

  EpochManager epochs() {
    return epochs;
  }

  Scavenger scavenger() {
    return scavenger;
  }
}
