package dev.usagetelemetry.cli.classfile;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The contents of files by name. A large product's unpacked classes do not fit into a small heap,
 * so all that exceeds a limit goes into one temporary file, which ends with the JVM at the latest.
 * This class is not thread-safe.
 */
final class FileContents {

  private final Map<String, Supplier<byte[]>> contents = new HashMap<>();
  private long freeHeapBytes;
  private @Nullable FileChannel overflow;

  FileContents(long maxHeapBytes) {
    this.freeHeapBytes = maxHeapBytes;
  }

  /** Adds a file, unless one of that name is already there. */
  void add(String name, byte[] content) throws IOException {
    if (contents.containsKey(name)) {
      return;
    }
    freeHeapBytes -= content.length;
    contents.put(name, freeHeapBytes >= 0 ? () -> content : writeToDisk(content));
  }

  Set<String> names() {
    return contents.keySet();
  }

  Optional<byte[]> get(String name) {
    return Optional.ofNullable(contents.get(name)).map(Supplier::get);
  }

  private Supplier<byte[]> writeToDisk(byte[] content) throws IOException {
    if (overflow == null) {
      var path = Files.createTempFile("usage-telemetry-classes", null);
      overflow = FileChannel.open(path, READ, WRITE, DELETE_ON_CLOSE);
    }
    var file = overflow;
    var start = file.size();
    var length = content.length;
    Channels.newOutputStream(file.position(start)).write(content);
    return () -> {
      try {
        return Channels.newInputStream(file.position(start)).readNBytes(length);
      } catch (IOException unreadable) {
        throw new UncheckedIOException(unreadable);
      }
    };
  }
}
