package dev.usagetelemetry.entry;

import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/**
 * Answers a question that the command line asks by attaching with arguments such as {@code
 * ?preview:FILE}, without starting the agent. A running agent writes the answer file itself, since
 * a SecurityManager may forbid this class to write.
 */
final class Question {

  private static final String DISPATCHER = "java.lang.UsageTelemetryDispatcher";

  private static final String DORMANT_ANSWER = "dev.usagetelemetry.attach.DormantAnswer";

  private static final String FILE_PREFIX = "usage-telemetry-answer";
  private static final String FILE_SUFFIX = ".json";

  private Question() {}

  /**
   * Passes the command line's question to the running agent, or else writes an answer that says why
   * none runs.
   *
   * @param copies the arguments of each attached copy of the agent
   * @param watching the copies that have begun to wait for a server
   */
  static void answer(String arguments, List<String> copies, List<Dormant> watching)
      throws IOException, ReflectiveOperationException {
    boolean attached = !copies.isEmpty();
    boolean isAwake = true;
    try {
      dispatcher(watching).getMethod("ask", String.class).invoke(null, arguments.substring(1));
    } catch (ClassNotFoundException noServerWasSeen) {
      isAwake = false;
    }
    if (!isAwake
        && attached
        && !RefusalReasons.hasAny()
        && Premain.isSwitchedOff(System.getenv(Premain.DISABLED))) {
      RefusalReasons.add(Premain.DISABLED + " switches it off");
    }
    // If no agent runs, or a copy of the agent stays off, write the answer for the command line
    // here, unless a running agent has already filled the file.
    if (!isAwake || RefusalReasons.hasAny()) {
      File file = new File(arguments.substring(arguments.indexOf(':') + 1));
      if (isMadeForAnAnswer(file)) {
        try (OutputStream out = new FileOutputStream(file, true)) {
          String answer =
              attached && !RefusalReasons.hasAny()
                  ? ofDormant(watching)
                  : RefusalReasons.answer("no agent");
          if (copies.contains(AwakeAgent.OPT_OUT)) {
            answer = "{\"optedOut\": true, " + answer.substring(1);
          }
          out.write(answer.getBytes(StandardCharsets.UTF_8));
        }
      }
    }
  }

  /**
   * Returns the class in {@code java.lang} through which the running agent is reached. It is found
   * through this class's loader, since using the boot loader directly needs a permission.
   */
  private static Class<?> dispatcher(List<Dormant> watching) throws ClassNotFoundException {
    for (Dormant copy : watching) {
      AwakeAgent agent = copy.agentIfAwake();
      if (agent != null && !agent.dispatcherName().equals(DISPATCHER)) {
        return Class.forName(agent.dispatcherName());
      }
    }
    return Class.forName(DISPATCHER);
  }

  @SuppressWarnings("unchecked") // The cast is safe: DormantAnswer implements this type.
  private static String ofDormant(List<Dormant> watching) {
    if (watching.isEmpty()) {
      return RefusalReasons.answer("dormant");
    }
    Dormant first = watching.get(0);
    try {
      Object answer = new IsolatedLoader(Premain.ownJar()).createForThisJvm(DORMANT_ANSWER);
      BiFunction<String, Map<String, String>, String> answerFromSettings =
          (BiFunction<String, Map<String, String>, String>) answer;
      return answerFromSettings.apply(first.arguments(), first.properties());
    } catch (ReflectiveOperationException | RuntimeException | LinkageError unknownSettings) {
      // Answer without the settings: the agent's jar may be gone, or a SecurityManager may forbid a
      // new class loader.
      return RefusalReasons.answer("dormant");
    }
  }

  private static boolean isMadeForAnAnswer(File file) throws IOException {
    String name = file.getName();
    if (!name.startsWith(FILE_PREFIX) || !name.endsWith(FILE_SUFFIX)) {
      return false;
    }
    File folder = file.getAbsoluteFile().getParentFile().getCanonicalFile();
    boolean isLink = !new File(folder, name).equals(file.getCanonicalFile());
    return file.isFile() && file.length() == 0 && !isLink;
  }
}
