package dev.usagetelemetry.entry;

import java.io.PrintStream;
import java.util.Locale;

/** The command line: {@code java -jar usage-telemetry-agent.jar COMMAND}. */
public final class Main {

  private static final String COMMAND_LINE = "dev.usagetelemetry.cli.Commands";

  private Main() {}

  public static void main(String[] arguments) throws Exception {
    String specification = System.getProperty("java.specification.version");
    if (Premain.release(specification) < Premain.SOURCE_RELEASE) {
      System.err.println(SteppingAside.tooOldForCommands(specification));
      Runtime.getRuntime().halt(2);
    }
    // The commands' output is English and is read by scripts. In Persian, for example, picocli
    // would
    // write a completion script with digits that Bash does not know.
    Locale.setDefault(Locale.ROOT);
    Object status =
        Class.forName(COMMAND_LINE, true, new IsolatedLoader(Premain.ownJar()))
            .getMethod("run", String[].class, PrintStream.class, PrintStream.class)
            .invoke(null, arguments, System.out, System.err);
    System.exit((Integer) status);
  }
}
