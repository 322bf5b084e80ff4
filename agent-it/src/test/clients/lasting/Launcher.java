package lasting;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Scanner;

/** Starts the server in lib/server.jar, after it has unpacked that jar itself. */
public class Launcher {

  /** The one class of the jar. */
  public static class Server implements Runnable {
    @Override
    public void run() {}
  }

  public static void main(String[] arguments) throws Exception {
    var jar = Files.createDirectories(Path.of("lib")).resolve("server.jar");
    Files.copy(Path.of(arguments[0]), jar);
    try (var loader = new URLClassLoader(new URL[] {jar.toUri().toURL()}, null)) {
      ((Runnable) loader.loadClass("lasting.Launcher$Server").getConstructor().newInstance()).run();
      new Scanner(System.in).hasNextLine();
    }
  }
}
