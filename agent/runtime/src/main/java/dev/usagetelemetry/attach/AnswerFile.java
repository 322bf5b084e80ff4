package dev.usagetelemetry.attach;

import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * Writes the agent's answer into the file that the command line has created for it.
 *
 * <p>Under a SecurityManager, the agent may write where the server's code may not, and any code can
 * make the agent write an answer. So the agent writes only to a file that exists, is empty, is not
 * a link, and has a name like those from the command line. It appends, so that nothing is lost if
 * somebody replaces the file at that moment.
 */
public final class AnswerFile {

  private static final Pattern NAME = Pattern.compile("usage-telemetry-answer[0-9]+\\.json");

  private AnswerFile() {}

  /** Writes an answer, or does nothing if the file was not created for it. */
  public static void write(String path, String answer) throws IOException {
    var file = new File(path);
    if (NAME.matcher(file.getName()).matches()
        && file.isFile()
        && file.length() == 0
        && !isLink(file)) {
      try (var out = new FileOutputStream(file, true)) {
        out.write(answer.getBytes(StandardCharsets.UTF_8));
      }
    }
  }

  /**
   * Returns whether a file is a symbolic link. Uses java.io, since the server must be the first to
   * initialize java.nio.file.
   */
  private static boolean isLink(File file) throws IOException {
    var folder = file.getAbsoluteFile().getParentFile().getCanonicalFile();
    return !new File(folder, file.getName()).equals(file.getCanonicalFile());
  }
}
