package dev.usagetelemetry.cli.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * What one run of a server has printed to one stream.
 *
 * @param beforeStop the number of lines that had begun when the server was asked to stop
 */
record Printed(List<String> lines, int beforeStop) {

  /** Reads an output file. Invalid UTF-8 is replaced, since a server may print in any encoding. */
  static Printed read(Path file, long bytesBeforeStop) throws IOException {
    var bytes = Files.readAllBytes(file);
    var early = new String(bytes, 0, (int) Math.min(bytesBeforeStop, bytes.length), UTF_8);
    return new Printed(new String(bytes, UTF_8).lines().toList(), (int) early.lines().count());
  }
}
