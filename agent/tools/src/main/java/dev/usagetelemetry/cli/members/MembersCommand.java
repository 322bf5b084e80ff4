package dev.usagetelemetry.cli.members;

import dev.usagetelemetry.cli.Command;
import dev.usagetelemetry.cli.NamedProfile;
import dev.usagetelemetry.cli.classfile.ClassPath;
import dev.usagetelemetry.profile.ProfileException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists the fields and getters that a profile can read from a class or an expression. */
@picocli.CommandLine.Command(
    name = "members",
    description = "Lists what a profile can read from a class, or from an expression.")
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
    var reachable = reachable();
    for (var type : reachable) {
      out().println(type.from());
      type.steps().forEach((step, is) -> out().printf("  %-40s %s%n", step, is));
    }
    if (reachable.isEmpty()) {
      out().println("This is a plain value: there is nothing more to read.");
    }
    return SUCCESS;
  }

  private List<NextSteps> reachable() throws IOException {
    var places = ClassPath.places(classPath, err());
    if (profile == null) {
      return NextSteps.fromClass(what, places);
    }
    try {
      var read = NamedProfile.of(profile.toString(), List.of(places)).profile();
      return NextSteps.from(read, what, places);
    } catch (ProfileException mistyped) {
      throw new Failed(String.valueOf(mistyped.getMessage()), mistyped);
    }
  }
}
