package dev.usagetelemetry.it.artifact;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** A web application: a page, and a JSP that opens a session for each visitor. */
public final class WebArchive {

  private static final String DESCRIPTOR =
      """
      <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
        %s
      </web-app>
      """;

  private final Map<String, byte[]> files = new LinkedHashMap<>();

  private WebArchive(String descriptor) {
    with("index.html", "hello\n");
    with("session.jsp", "<%= session.getId().length() > 0 ? \"opened\" : \"\" %>\n");
    with("WEB-INF/web.xml", DESCRIPTOR.formatted(descriptor));
  }

  /** An application that runs. */
  public static WebArchive running() {
    return new WebArchive("");
  }

  /** An application whose sessions may be replicated. */
  public static WebArchive distributable() {
    return new WebArchive("<distributable/>");
  }

  /** An application that no server can start: its listener class does not exist. */
  public static WebArchive failing() {
    return withListener("nowhere.Listener");
  }

  /** An application whose start and stop call this class. */
  public static WebArchive withListener(String className) {
    return new WebArchive(
        "<listener><listener-class>" + className + "</listener-class></listener>");
  }

  /** Adds a file, such as a server's own descriptor. */
  public WebArchive with(String name, String content) {
    files.put(name, content.getBytes(UTF_8));
    return this;
  }

  /** Adds all files below a folder, such as classes or libraries. */
  public WebArchive with(String name, Path folder) throws IOException {
    try (var all = Files.walk(folder)) {
      for (var file : all.filter(Files::isRegularFile).toList()) {
        files.put(name + "/" + folder.relativize(file), Files.readAllBytes(file));
      }
    }
    return this;
  }

  /**
   * Writes the archive so that a server that watches the folder never sees half of it.
   *
   * @param file its path, ends in {@code .war}
   */
  public Path write(Path file) throws IOException {
    var beside = file.resolveSibling(file.getFileName() + ".part");
    try (var zip = new ZipOutputStream(Files.newOutputStream(beside))) {
      zip.setLevel(Deflater.NO_COMPRESSION);
      for (var entry : files.entrySet()) {
        zip.putNextEntry(new ZipEntry(entry.getKey()));
        zip.write(entry.getValue());
        zip.closeEntry();
      }
    }
    return Files.move(beside, file);
  }
}
