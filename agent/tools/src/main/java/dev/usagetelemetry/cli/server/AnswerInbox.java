package dev.usagetelemetry.cli.server;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The file into which the agent in another JVM writes its answer. It is in that JVM's {@code /tmp},
 * since a service or a container may have a private one. It belongs to that JVM's user, so root can
 * ask any JVM, as with the JDK's own tools.
 */
final class AnswerInbox implements AutoCloseable {

  /** createTempFile makes the file readable and writable for its owner only. */
  private static final String PREFIX = "usage-telemetry-answer";

  private static final int LONGEST = 8 * 1024 * 1024;

  private final Path localPath;
  private final Path remotePath;

  /**
   * Takes over a file that exists.
   *
   * @param localPath its path for this process
   * @param remotePath its path for the other JVM
   */
  AnswerInbox(Path localPath, Path remotePath) {
    this.localPath = localPath;
    this.remotePath = remotePath;
  }

  Path localPath() {
    return localPath;
  }

  Path remotePath() {
    return remotePath;
  }

  /** Creates the file, empty, for that JVM's user only. */
  static AnswerInbox of(String pid) throws IOException {
    var serverTmp = Path.of("/proc", pid, "root", "tmp");
    if (!Files.isDirectory(serverTmp) || !Files.isWritable(serverTmp)) {
      var file = Files.createTempFile(PREFIX, ".json");
      return new AnswerInbox(file, file);
    }
    var file = Files.createTempFile(serverTmp, PREFIX, ".json");
    var place = new AnswerInbox(file, Path.of("/tmp").resolve(file.getFileName()));
    var user = Files.getAttribute(Path.of("/proc", pid), "unix:uid");
    if (!user.equals(Files.getAttribute(file, "unix:uid", NOFOLLOW_LINKS))) {
      Files.setAttribute(file, "unix:uid", user, NOFOLLOW_LINKS);
    }
    return place;
  }

  /** Reads the answer. Follows no link: the other user may have put one in the file's place. */
  String answer() throws IOException {
    try (var in = Files.newInputStream(localPath, NOFOLLOW_LINKS)) {
      return new String(in.readNBytes(LONGEST), StandardCharsets.UTF_8);
    }
  }

  @Override
  public void close() throws IOException {
    Files.deleteIfExists(localPath);
  }
}
