package dev.usagetelemetry.cli.server;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The temporary file into which the agent in another JVM writes its answer to a command such as
 * {@code status}. If possible, it is in that JVM's {@code /tmp}, which may be private to a service
 * or a container, and belongs to that JVM's user, so that root can query any JVM.
 */
record AnswerInbox(Path localPath, Path remotePath) implements AutoCloseable {

  /**
   * The start of the file's name. {@code createTempFile} makes the file accessible to its owner
   * only.
   */
  private static final String PREFIX = "usage-telemetry-answer";

  private static final int MAX_ANSWER_BYTES = 8 * 1024 * 1024;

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

  /**
   * Reads the answer. It does not follow a symbolic link, because the JVM's user may have replaced
   * the file with a link to a file that only we can read.
   */
  String answer() throws IOException {
    try (var in = Files.newInputStream(localPath, NOFOLLOW_LINKS)) {
      return new String(in.readNBytes(MAX_ANSWER_BYTES), StandardCharsets.UTF_8);
    }
  }

  @Override
  public void close() throws IOException {
    Files.deleteIfExists(localPath);
  }
}
