package dev.usagetelemetry.collector.cli;

import dev.usagetelemetry.collector.folder.DataFolder;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Converts a path as users type it: in quotes, or with a leading {@code ~}, which shells do not
 * expand in {@code --data=~/messages}.
 */
final class TypedPath implements ITypeConverter<Path> {

  private static final String HOME = "~";

  @Override
  public Path convert(String typed) {
    var text = unquoted(typed);
    if (text.equals(HOME)
        || text.startsWith(HOME + "/")
        || text.startsWith(HOME + File.separator)) {
      text = System.getProperty("user.home") + text.substring(HOME.length());
    }
    if (text.isEmpty()) {
      throw new TypeConversionException("the name of the file or folder is empty");
    }
    try {
      return Path.of(text);
    } catch (InvalidPathException impossible) {
      throw new TypeConversionException("'" + typed + "' cannot be the name of a file or folder");
    }
  }

  /** Strips the spaces around an argument, and then one pair of matching quotes. */
  static String unquoted(String typed) {
    return typed.strip().replaceFirst("^(['\"])(.*)\\1$", "$2");
  }

  /**
   * Opens a data folder for reading. It rejects a missing path, a file, and one product's
   * subfolder, which would otherwise just give an empty page.
   */
  static DataFolder messages(Path folder) throws IOException {
    if (!Files.exists(folder)) {
      throw new IllegalArgumentException("folder not found: " + folder);
    } else if (!Files.isDirectory(folder)) {
      throw new IllegalArgumentException(folder + " is a file, not the folder with the messages");
    }
    try (var days = Files.newDirectoryStream(folder, "*.parquet")) {
      if (days.iterator().hasNext()) {
        throw new IllegalArgumentException(
            folder + " has the messages of one product: name the folder that it is in");
      }
    }
    return DataFolder.toRead(folder);
  }
}
