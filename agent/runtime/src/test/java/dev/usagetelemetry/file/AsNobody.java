package dev.usagetelemetry.file;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads a file as a user without special permissions. Root may read every file, so a test that runs
 * as root switches to another user with {@code setpriv}, and fails without that tool.
 *
 * @param classes copies of the classes that are needed, since that user may not read the project
 */
record AsNobody(Path classes) {

  /** Copies the classes into a folder that every user may look into. */
  static AsNobody with(Path folder) throws IOException {
    var name = AsNobody.class.getPackageName().replace('.', '/');
    var copies = Files.createDirectories(folder.resolve("classes").resolve(name));
    for (var type : List.of(NamedFile.class, Program.class)) {
      var place = Path.of(type.getProtectionDomain().getCodeSource().getLocation().getPath());
      try (var files = Files.newDirectoryStream(place.resolve(name), "*.class")) {
        for (var file : files) {
          // Both have a package-info.
          Files.copy(file, copies.resolve(file.getFileName()), REPLACE_EXISTING);
        }
      }
    }
    return new AsNobody(folder.resolve("classes"));
  }

  /** Runs in another process. Prints what is at the path, and why it cannot be read. */
  static final class Program {
    private Program() {}

    public static void main(String[] args) {
      var file = new File(args[0]);
      System.out.print(Presence.of(file) + ": ");
      try {
        System.out.print(NamedFile.bytes(file, 1024).length + " bytes");
      } catch (UnusableFile unusable) {
        System.out.print(unusable.problem());
      }
    }
  }

  String looksAt(Path file) throws IOException, InterruptedException {
    var command = new ArrayList<String>();
    if (Files.getOwner(file.getRoot()).getName().equals(System.getProperty("user.name"))) {
      command.addAll(List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"));
    }
    var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    command.addAll(
        List.of(java, "-Xshare:auto", "-XX:TieredStopAtLevel=1", "-cp", classes.toString()));
    command.addAll(List.of(Program.class.getName(), file.toString()));
    var process = new ProcessBuilder(command).redirectErrorStream(true).start();
    var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }
}
