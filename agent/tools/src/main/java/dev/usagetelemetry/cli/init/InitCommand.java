package dev.usagetelemetry.cli.init;

import dev.usagetelemetry.cli.Command;
import dev.usagetelemetry.cli.Progress;
import dev.usagetelemetry.cli.classfile.ClassPath;
import dev.usagetelemetry.cli.classfile.ExecutableJar;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code init}, which drafts a first profile from a server's class files. */
@picocli.CommandLine.Command(
    name = "init",
    description = "Drafts a profile for a server from its class files.")
public final class InitCommand extends Command {

  @Parameters(arity = "0..1", paramLabel = "JAR", description = "An executable jar.")
  private @Nullable Path jar;

  @Option(
      names = "--class",
      paramLabel = "NAME",
      description = "Your main class, your server's class, or a class with your settings.")
  private @Nullable String className;

  @Option(
      names = "--classpath",
      paramLabel = "JARS",
      description = "The server's jars and folders, as a class path.")
  private String classPath = "";

  @Override
  public Integer call() throws IOException {
    if (jar == null && (className == null || classPath.isEmpty())) {
      throw usageError("give a jar, or --class and --classpath");
    }
    var places = new ArrayList<>(jar == null ? List.<Path>of() : ExecutableJar.placesOf(jar));
    places.addAll(ClassPath.places(classPath, err()));
    var name = className == null ? ExecutableJar.mainClassOf(places.get(0)) : className;
    Progress.show("Reading class files");
    var profile = ProfileDraft.of(name, places);
    Progress.done();
    out().print(profile);
    out().flush();
    return SUCCESS;
  }
}
