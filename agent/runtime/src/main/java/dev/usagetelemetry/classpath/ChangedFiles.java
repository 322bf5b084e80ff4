package dev.usagetelemetry.classpath;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds the file behind a class loader's URL, and whether that file has changed. */
final class ChangedFiles {

  /** Matches the URL of a local file, or of an entry in a local jar or in Tomcat's war. */
  private static final Pattern LOCAL = Pattern.compile("(?:jar:|war:)*file:(.+?)(?:[!*]/(.*))?");

  private ChangedFiles() {}

  /**
   * Returns the file that is opened anew to read from this URL. Null for other URLs, such as that
   * of a jar in Spring Boot's jar, which the loader reads from the file that it has kept open.
   */
  static @Nullable File behind(URL url) {
    var local = LOCAL.matcher(url.toString());
    if (!local.matches()
        || (url.toString().startsWith("jar:file:")
            && local.group(2) != null
            && local.group(2).contains("!/"))) {
      return null;
    }
    return at(local.group(1));
  }

  /** Returns the file for the path of a URL, which some class loaders do not encode. */
  static File at(String path) {
    try {
      return new File(new URI("file:" + path));
    } catch (URISyntaxException | IllegalArgumentException notEncoded) {
      return new File(path);
    }
  }

  /**
   * Returns whether a file, or a symbolic link on its path, has changed after a given time, in
   * milliseconds since the epoch. False for a missing file, which cannot give a wrong value.
   */
  static boolean hasChangedSince(File file, long millis) {
    try {
      var path = file.toPath();
      for (var part = path; part != null; part = part.getParent()) {
        if (Files.isSymbolicLink(part)
            && isSince(changeTime(part, LinkOption.NOFOLLOW_LINKS), millis)) {
          return true;
        }
      }
      return isSince(changeTime(path), millis);
    } catch (IOException | IllegalArgumentException missing) {
      return false;
    }
  }

  /** A time in the future comes from another clock, and says nothing about a change. */
  private static boolean isSince(FileTime time, long millis) {
    return time.toMillis() > millis && time.toMillis() <= System.currentTimeMillis();
  }

  /** Prefers the ctime, since {@code tar} and package managers set a file's mtime back. */
  private static FileTime changeTime(Path path, LinkOption... options) throws IOException {
    return path.getFileSystem().supportedFileAttributeViews().contains("unix")
        ? (FileTime) Files.getAttribute(path, "unix:ctime", options)
        : Files.getLastModifiedTime(path, options);
  }
}
