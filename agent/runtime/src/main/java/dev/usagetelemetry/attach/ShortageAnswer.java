package dev.usagetelemetry.attach;

import dev.usagetelemetry.file.Shortage;
import dev.usagetelemetry.wiring.AgentContext;
import dev.usagetelemetry.wiring.Telemetry;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Answers the command line while the JVM has no room for the classes that {@link Answers} would
 * load. It gives only the reason, and confirms an opt-out.
 */
public final class ShortageAnswer {

  private ShortageAnswer() {}

  /**
   * Writes the answer if the JVM is short of room for this question, and returns whether it is.
   *
   * @param question {@code COMMAND:FILE}
   */
  public static boolean isGiven(
      String question, AgentContext context, @Nullable Telemetry telemetry) {
    var status = telemetry == null ? null : telemetry.status();
    Shortage shortage;
    if (!question.startsWith("preview:") && !question.startsWith("explain:")) {
      shortage = Shortage.find(Shortage.MEGABYTES_FOR_STATUS);
    } else if (status == null) {
      shortage = Shortage.find(Shortage.MEGABYTES_FOR_FIRST_MESSAGE);
    } else {
      shortage = status.reporter().messages().shortage();
    }
    if (shortage == null) {
      return false;
    }
    try {
      var isOptedOut = context.isOptedOutByCommand();
      if (isOptedOut && status != null) {
        status.currentConsent(); // Waits for an attempt to send that is under way.
      }
      var server = status == null ? context.choice().bestKnown() : status.server();
      AnswerFile.write(
          question.substring(question.indexOf(':') + 1),
          "{\"state\": \""
              + AgentState.of(server, status).token()
              + (server == null ? "" : "\", \"profile\": \"" + server.profile())
              + "\", \"why\": \"the JVM is short of "
              + shortage.resource()
              + (isOptedOut ? "\", \"" + Answers.OPTED_OUT + "\": true}" : "\"}"));
    } catch (IOException noDescriptorAtAll) {
      // The answer file stays empty, which tells the command line that there is no answer.
    }
    return true;
  }
}
