package dev.usagetelemetry.it.artifact;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The folder {@code servers/ID}, with everything about one built-in profile. Every list of servers
 * in these tests comes from the folders.
 */
public record ServerFolder(String id) {

  /** The folders of all built-in profiles, by id. */
  public static List<ServerFolder> all() throws IOException {
    try (var folders = Files.list(Built.servers())) {
      return folders
          .filter(Files::isDirectory)
          .map(folder -> folder.getFileName().toString())
          .sorted()
          .map(ServerFolder::new)
          .toList();
    }
  }

  /** Those that {@code -Dit.server=ID,ID} names, or else all. */
  public static List<ServerFolder> selected() throws IOException {
    var ids = System.getProperty("it.server");
    return ids == null ? all() : Stream.of(ids.split(",", -1)).map(ServerFolder::new).toList();
  }

  /** The ids of all but the components. */
  public static List<String> serverIds() throws IOException {
    return all().stream().filter(folder -> !folder.isComponent()).map(ServerFolder::id).toList();
  }

  /** A component has no page, and is tested inside a server. */
  public boolean isComponent() {
    return has("inside.txt");
  }

  /** The id of the server whose files have this profile's classes. */
  public String host() {
    try {
      return isComponent() ? lines("inside.txt").get(0) : id;
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  public Path profile() {
    return file("profile.json");
  }

  /** One of the server's configuration files. */
  public Path config(String name) {
    return file("config").resolve(name);
  }

  public Path file(String name) {
    return Built.servers().resolve(id).resolve(name);
  }

  public boolean has(String name) {
    return Files.exists(file(name));
  }

  /** The lines of a list, without comments. */
  public List<String> lines(String name) throws IOException {
    return Files.readAllLines(file(name)).stream()
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .toList();
  }

  @Override
  public String toString() {
    return id;
  }
}
