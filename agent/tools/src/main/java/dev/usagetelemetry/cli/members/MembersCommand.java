package dev.usagetelemetry.cli.members;

import dev.usagetelemetry.cli.Command;
import dev.usagetelemetry.cli.NamedProfile;
import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.cli.classfile.ClassPath;
import dev.usagetelemetry.profile.ProfileException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists what a profile can read from a class or an expression, and what it can hook in a class. */
@picocli.CommandLine.Command(
    name = "members",
    description = "Lists what a profile can read and hook in a class, or read from an expression.")
public final class MembersCommand extends Command {

  @Parameters(
      paramLabel = "CLASS | EXPRESSION",
      description = {
        "The full name of a class, such as com.example.Server, or with --profile an expression,"
            + " such as server.cluster."
      })
  private String what;

  @Option(
      names = "--profile",
      paramLabel = "PROFILE",
      description =
          "The profile whose names the expression uses: a file, or the id of a built-in one.")
  private @Nullable Path profile;

  @Option(
      names = "--classpath",
      paramLabel = "JARS",
      required = true,
      description = "The server's jars and folders, as a class path.")
  private String classPath;

  @Override
  public Integer call() throws IOException {
    var places = ClassPath.places(classPath, err());
    var classes = ClassFiles.in(places);
    var reachable = reachable(places, classes);
    for (var type : reachable) {
      out().println(type.from());
      type.steps().forEach((step, is) -> out().printf("  %-40s %s%n", step, is));
    }
    if (reachable.isEmpty()) {
      out().println("This is a plain value: there is nothing more to read.");
    }
    if (profile == null) {
      var methods = HookableMethods.of(what, classes);
      out().println("Methods to hook with \"entry of\":" + (methods.isEmpty() ? " none" : ""));
      methods.forEach(method -> out().println("  " + method));
    }
    return SUCCESS;
  }

  private List<NextSteps> reachable(List<Path> places, ClassFiles classes) throws IOException {
    if (profile == null) {
      return NextSteps.fromClass(what, classes);
    }
    try {
      var read = NamedProfile.of(profile.toString(), List.of(places)).profile();
      return NextSteps.from(read, what, classes);
    } catch (ProfileException mistyped) {
      throw new Failed(String.valueOf(mistyped.getMessage()), mistyped);
    }
  }
}
