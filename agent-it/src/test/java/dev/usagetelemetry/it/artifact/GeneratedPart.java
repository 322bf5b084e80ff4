package dev.usagetelemetry.it.artifact;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The part of a page that a test or a measurement writes, between two comments.
 *
 * @param begin the text of the first comment
 */
public record GeneratedPart(Path page, String begin) {

  private static final String END = "<!-- end -->";

  /** Puts a text in place of the last one. */
  public void replace(String text) throws IOException {
    Files.writeString(page, replacedIn(Files.readString(page), text));
  }

  /** The same in a copy of the page. */
  public String replacedIn(String old, String part) throws IOException {
    var comment = "<!-- " + begin + " -->\n";
    var from = old.indexOf(comment);
    var to = old.indexOf(END, from);
    if (from < 0 || to < 0) {
      throw new IOException(page.getFileName() + " has no " + comment);
    }
    return old.substring(0, from) + comment + "\n" + part + "\n" + old.substring(to);
  }
}
