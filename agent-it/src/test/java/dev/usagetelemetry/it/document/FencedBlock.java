package dev.usagetelemetry.it.document;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A fenced block of a Markdown document.
 *
 * @param line of the first fence
 * @param heading the nearest above it
 * @param language that the fence names, or an empty string
 */
public record FencedBlock(Path document, int line, String heading, String language, String text) {

  /** Matches blocks too, so that a comment in a block does not count as a heading. */
  private static final Pattern PART =
      Pattern.compile("(?ms)^#+ ([^\\n]+)|^( *)```(\\w*)\\n(.*?)^ *```$");

  /** Blocks without a language can hold commands, too. */
  private static final Pattern COMMAND =
      Pattern.compile(
          "(?m)^(?:[A-Z_]+=(?:\"[^\"]*\"|\\S*) )*(?:\\.ci/|(?:java|jcmd|keytool|curl|mvn|docker"
              + "|kubectl|git|gpg|sha256sum|unzip|mkdir) )");

  /** All blocks of a document, in order. */
  public static List<FencedBlock> in(Path document) throws IOException {
    var markdown = Files.readString(document);
    var blocks = new ArrayList<FencedBlock>();
    var heading = "";
    for (var part : PART.matcher(markdown).results().toList()) {
      if (part.group(1) != null) {
        heading = part.group(1);
      } else {
        var line = (int) markdown.substring(0, part.start()).lines().count() + 1;
        var text = part.group(4).replaceAll("(?m)^" + part.group(2), "");
        blocks.add(new FencedBlock(document, line, heading, part.group(3), text));
      }
    }
    return blocks;
  }

  public boolean isCommand() {
    return language.equals("sh") || (!language.equals("text") && COMMAND.matcher(text).find());
  }

  /** Whether at most one line of prose stands between another block and this one. */
  public boolean isRightBelow(FencedBlock other) {
    var end = other.line + (int) other.text.lines().count() + 1;
    return document.equals(other.document) && line > end && line <= end + 4;
  }

  @Override
  public String toString() {
    return document.getFileName() + ":" + line;
  }
}
