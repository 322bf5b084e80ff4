package dev.usagetelemetry.it.server;

import static java.util.stream.Collectors.joining;

import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.artifact.ServerFolder;
import dev.usagetelemetry.it.endpoint.Certificate;
import dev.usagetelemetry.it.process.ClientSources;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Ports;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A program that serves with a framework: the one source of {@code servers/ID/programs}, in the
 * package {@code planted}. Its arguments are a port, where it also takes commands, and a key store.
 */
final class EmbeddedProgram extends LoggedServer {

  private final String name;
  private final String classPath;
  private final boolean complete;
  private final List<String> more = new ArrayList<>();
  private final int port = Ports.free(3).get(0);

  /**
   * Compiles the program.
   *
   * @param id of the framework's profile
   */
  EmbeddedProgram(String id, Run run, Path directory) throws IOException {
    this(id, run, directory, ServerFiles.of(id, run.version()), true);
  }

  /**
   * Compiles the program with other libraries.
   *
   * @param libraries a folder with jars
   * @param complete whether they have everything that the profile reads
   */
  EmbeddedProgram(String id, Run run, Path directory, Path libraries, boolean complete)
      throws IOException {
    this(id, "", run, directory, libraries, complete);
  }

  /** Compiles the one source of {@code programs/old}, for a release with another API. */
  static EmbeddedProgram old(String id, Run run, Path directory) throws IOException {
    return new EmbeddedProgram(id, "old/", run, directory, ServerFiles.of(id, run.version()), true);
  }

  /** Compiles the one source of a folder in {@code programs}, whose name ends with a slash. */
  EmbeddedProgram(
      String id, String folder, Run run, Path directory, Path libraries, boolean complete)
      throws IOException {
    super(id, run, directory, " is up\n");
    this.complete = complete;
    try (var sources = Files.list(new ServerFolder(id).file("programs/" + folder))) {
      this.name =
          sources
              .filter(Files::isRegularFile)
              .findFirst()
              .orElseThrow()
              .getFileName()
              .toString()
              .replace(".java", "");
    }
    String jars;
    try (var files = Files.list(libraries)) {
      jars = files.map(Path::toString).sorted().collect(joining(File.pathSeparator));
    }
    var source = id + "/" + folder + name + ".java";
    var classes = ClientSources.compile(run.jdk(), jars, source, directory.resolve("classes"));
    this.classPath = classes + File.pathSeparator + jars;
  }

  /** Adds arguments for the program. */
  EmbeddedProgram with(String... arguments) {
    more.addAll(List.of(arguments));
    return this;
  }

  HttpUser user(int portAfterTheFirst) {
    return new HttpUser("http://127.0.0.1:" + (port + portAfterTheFirst));
  }

  @Override
  public JavaCommand command() throws IOException {
    var keys = Certificate.createIn(directory()).toString();
    return run(new JavaCommand(directory()), Integer.toString(port), keys)
        .argument(more.toArray(String[]::new));
  }

  @Override
  public JavaCommand tool(JavaCommand command, String line) {
    return run(command, line.split(" ", -1));
  }

  private JavaCommand run(JavaCommand command, String... arguments) {
    return command
        .on(run().jdk())
        .option("-Xmx200m")
        .main(classPath, "planted." + name)
        .argument(arguments);
  }

  @Override
  public boolean hasCompleteClassPath() {
    return complete;
  }
}
