package dev.usagetelemetry.cli.init;

import dev.usagetelemetry.cli.Command;
import dev.usagetelemetry.cli.Progress;
import dev.usagetelemetry.cli.classfile.ClassPath;
import java.io.IOException;
import picocli.CommandLine.Option;

/** The command {@code init}, which drafts a first profile from a server's class files. */
@picocli.CommandLine.Command(
    name = "init",
    description = "Drafts a profile for a server from its class files.")
public final class InitCommand extends Command {

  @Option(
      names = "--class",
      paramLabel = "NAME",
      required = true,
      description = "Your main class, your server's class, or a class with your settings.")
  private String className;

  @Option(
      names = "--classpath",
      paramLabel = "JARS",
      required = true,
      description = "The server's jars and folders, as a class path.")
  private String classPath;

  @Override
  public Integer call() throws IOException {
    Progress.show("Reading class files");
    var profile = ProfileDraft.of(className, ClassPath.places(classPath, err()));
    Progress.done();
    out().print(profile);
    out().flush();
    return SUCCESS;
  }
}
