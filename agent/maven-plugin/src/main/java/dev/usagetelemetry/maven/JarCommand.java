package dev.usagetelemetry.maven;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugin.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Runs a command of the agent's jar, such as {@code check}, in a separate JVM, so that the
 * plug-in's goals behave like the command line.
 */
final class JarCommand {

  private final File jar;
  private final String name;
  private final List<String> arguments = new ArrayList<>();

  JarCommand(File jar, String name, Object parameter) {
    this.jar = jar;
    this.name = name;
    arguments.add(parameter.toString());
  }

  void option(String option, @Nullable Object value) {
    if (value != null) {
      arguments.add(option + "=" + value);
    }
  }

  List<String> arguments() {
    return List.copyOf(arguments);
  }

  /**
   * Runs the command, and logs its output. The arguments go into a file in {@code folder}, because
   * a class path can be too long for a command line, and the locale may garble a company's name.
   *
   * @throws MojoFailureException with the output, if the exit status is not 0
   */
  void run(Path folder, Log log) throws IOException, InterruptedException, MojoFailureException {
    var file = Files.createDirectories(folder).resolve("usage-telemetry-" + name + ".args");
    Files.write(file, arguments.stream().map(JarCommand::quoted).toList());
    var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    var process =
        new ProcessBuilder(java, "-Dfile.encoding=UTF-8", "-jar", jar.getPath(), name, "@" + file)
            .redirectErrorStream(true)
            .start();
    try {
      process.getOutputStream().close();
      var printed = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
      if (process.waitFor() != 0) {
        throw new MojoFailureException(System.lineSeparator() + printed);
      }
      printed.lines().forEach(log::info);
    } finally {
      process.destroy();
    }
  }

  private static String quoted(String argument) {
    var escaped = argument.replace("\\", "\\\\").replace("\"", "\\\"");
    return '"' + escaped.replace("\n", "\\n").replace("\r", "\\r") + '"';
  }
}
