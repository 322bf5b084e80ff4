package dev.usagetelemetry.attach;

import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * Writes the agent's answer into the file that the command line has created for it.
 *
 * <p>Any code can trigger an answer, and under a SecurityManager the agent may write where that
 * code may not. So it writes only to an existing empty file that is no link and has the expected
 * name. It appends, so that nothing is lost if somebody replaces the file meanwhile.
 */
public final class AnswerFile {

  private static final Pattern NAME = Pattern.compile("usage-telemetry-answer[0-9]+\\.json");

  private AnswerFile() {}

  /**
   * Writes the agent's answer for the command line. Does nothing unless the path is an existing
   * empty file that is no link and is named like an answer file.
   */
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
