package dev.usagetelemetry.it.process;

import static java.util.stream.Collectors.joining;

import dev.usagetelemetry.it.artifact.Built;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Decides which of the user's environment variables reach a process that a test, the demo or a
 * benchmark starts.
 */
public final class Surroundings {

  private static final List<String> JVM_OPTIONS =
      List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

  /** Failsafe hides the user's JVM options, and passes them on under names with this suffix. */
  private static final String PASSED_ON = "_FOR_DOWNLOADS";

  private Surroundings() {}

  /** Removes the variables that would change what the agent, a server or the collector does. */
  public static void hideIn(Map<String, String> environment) throws IOException {
    var hidden =
        Files.readAllLines(Built.hiddenVariables()).stream()
            .filter(line -> !line.startsWith("#"))
            .collect(joining("|"));
    var isHidden = Pattern.compile(hidden, Pattern.CASE_INSENSITIVE).asMatchPredicate();
    environment.keySet().removeIf(isHidden.or(name -> name.endsWith(PASSED_ON)));
  }

  /** Returns the hidden variables that a download needs: the user's proxy and JVM options. */
  public static Map<String, String> forDownloads(Map<String, String> environment) {
    var needed = new HashMap<>(environment);
    needed.keySet().removeIf(name -> !name.toLowerCase(Locale.ROOT).endsWith("_proxy"));
    for (var name : JVM_OPTIONS) {
      var options = environment.getOrDefault(name + PASSED_ON, environment.getOrDefault(name, ""));
      if (!options.isBlank()) {
        needed.put(name, options);
        // The options may attach the user's own agent, whose opt-out is among the hidden variables.
        needed.put("DO_NOT_TRACK", "true");
      }
    }
    return needed;
  }
}
