package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.ServerFolder;
import java.io.IOException;
import java.nio.file.Path;

/** Finds the class files of a server version: the ones that its test starts. */
final class ServerFiles {

  private ServerFiles() {}

  /**
   * A folder with jars at any depth.
   *
   * @param server id of its profile
   */
  static Path of(String server, String version) throws IOException {
    return ServerTrial.of(server).files(version);
  }

  /** The archive that the server's folder names, unpacked, or else the jars that it lists. */
  static Path listed(String server, String version) throws IOException {
    var folder = new ServerFolder(server);
    if (!folder.has("distribution.txt")) {
      return Artifacts.libraries(folder, version);
    }
    var archive = folder.lines("distribution.txt").get(0).split(":", 4);
    return Artifacts.distribution(archive[0], archive[1], version, archive[3], "");
  }
}
