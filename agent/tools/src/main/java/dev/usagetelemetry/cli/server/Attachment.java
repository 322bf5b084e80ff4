package dev.usagetelemetry.cli.server;

import dev.usagetelemetry.cli.Command;
import dev.usagetelemetry.cli.MissingModule;
import dev.usagetelemetry.cli.OwnJar;
import dev.usagetelemetry.cli.Progress;
import java.io.IOException;
import net.bytebuddy.agent.ByteBuddyAgent;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Attaches to a running JVM as the JDK's own tools do. Only the same user and root can do that, and
 * the JVM needs no open port.
 */
final class Attachment {

  private static final String ATTACHING = "jdk.attach";

  private final String pid;

  /**
   * Does not attach yet.
   *
   * @param pid of the JVM
   */
  Attachment(String pid) {
    this.pid = pid;
  }

  /**
   * Asks the agent of that JVM.
   *
   * @return its answer, which has a {@code state}
   * @throws Command.Failed when the JVM cannot be reached
   */
  JsonNode ask(String question) throws IOException {
    try (var place = AnswerInbox.of(pid)) {
      Progress.show("Asking process " + pid);
      attach("?" + question + ":" + place.remotePath());
      Progress.done();
      var text = place.answer();
      var answer =
          JsonMapper.shared().readTree(text.isEmpty() ? "{\"state\": \"unanswered\"}" : text);
      return answer.at("/nextReport").asString("").isEmpty() && OverwrittenJar.isIn(pid)
          ? OverwrittenJar.answer()
          : answer;
    }
  }

  /** Makes that JVM load the agent, as {@code -javaagent} with this argument would. */
  void attach(String argument) throws IOException {
    if (MissingModule.isMissing(ATTACHING)) {
      throw new Command.Failed(MissingModule.message(ATTACHING));
    }
    throwIfUnreachable(AttachFailure.reasonBeforeAttaching(pid));
    var jar = OwnJar.loadable();
    try {
      ByteBuddyAgent.attach(jar.toFile(), pid, argument);
    } catch (RuntimeException refused) {
      throwIfUnreachable(AttachFailure.reasonAfterAttaching(pid, jar));
    }
  }

  private void throwIfUnreachable(String problem) {
    if (!problem.isEmpty()) {
      throw new Command.Failed("process " + pid + " cannot be reached: " + problem);
    }
  }
}
