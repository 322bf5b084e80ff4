package dev.usagetelemetry.attach;

import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.recognize.Server;
import dev.usagetelemetry.report.MessageJson;
import dev.usagetelemetry.report.Reporter;
import dev.usagetelemetry.schedule.Ticker;
import dev.usagetelemetry.wiring.AgentContext;
import dev.usagetelemetry.wiring.InstrumentedClasses;
import dev.usagetelemetry.wiring.Telemetry;
import dev.usagetelemetry.wiring.TelemetryStatus;
import java.io.IOException;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Answers a command line that attaches to this JVM: {@code preview} shows the message that would be
 * sent now, {@code explain} how it is made, {@code status} the outcome of the last one. An answer
 * contains no value that a message could not contain.
 *
 * @param telemetry null until a server has started
 */
public record Answers(AgentContext context, @Nullable Telemetry telemetry) {

  /** The answer as JSON, null if the question is unknown. */
  public @Nullable String answerTo(String question) throws IOException {
    var status = telemetry == null ? null : telemetry.status();
    if (status != null) {
      return answer(question, "started", status.server(), status.reporting().reporter(), status);
    }
    var seen = context.precedence(new Ticker()).highestKnown();
    if (seen == null) {
      return "{\"state\": \"dormant\"}";
    }
    var state = seen.server().hasEverStarted() ? "waiting" : "seen";
    return answer(question, state, seen.server(), context.reporter(seen.server()), null);
  }

  private @Nullable String answer(
      String question,
      String state,
      Server server,
      Reporter reporter,
      @Nullable TelemetryStatus status)
      throws IOException {
    var profile = context.profiles().get(server.profile());
    var answer = new JsonText().put("state", state).put("product", profile.product());
    if (question.equals("status")) {
      if (status != null) {
        consent(status, answer);
      }
      return answer.toString();
    }
    collectGarbage();
    var begin = System.nanoTime();
    var report = reporter.report(true).sending(context.consentFor(profile.head())::covers);
    answer.putRaw("message", MessageJson.indented(report.message()));
    if (!report.withheld().isEmpty()) {
      answer.putRaw("keptBack", MessageJson.indented(report.withheld()));
    }
    answer.put("leftOut", report.leftOut());
    answer.put("absent", report.absent());
    answer.put("millis", (System.nanoTime() - begin) / 1_000_000);
    return switch (question) {
      case "preview" -> answer.toString();
      case "explain" -> {
        answer.put("profile", profile.id()).put("rank", lower(profile.rank()));
        others(server, answer);
        hooks(server, profile, answer);
        if (status != null) {
          consent(status, answer);
        }
        Cost.addTo(answer, context.instrumentation(), status);
        yield answer.toString();
      }
      default -> null;
    };
  }

  /**
   * Collects garbage, so that objects that the server has released are gone now and not only in
   * tomorrow's report. This pauses the server like any full collection, but only when somebody
   * asks.
   */
  private static void collectGarbage() {
    System.gc();
  }

  /**
   * The other servers that were seen: each has started and is part of the message, or has not
   * started.
   */
  private void others(Server chosen, JsonText answer) throws IOException {
    var others = new TreeMap<String, String>();
    for (var server : context.servers().values()) {
      if (server != chosen) {
        var rank = lower(context.profiles().head(server.profile()).rank());
        others.put(
            server.profile(),
            server.isRunning() ? rank + ", started" : rank + ", loaded but not started");
      }
    }
    answer.put("others", others);
  }

  private void hooks(Server server, Profile profile, JsonText answer) {
    var hooks = new TreeMap<String, String>();
    var loaded = new InstrumentedClasses(context.instrumentation()).loaded();
    var overloads = new Overloads(List.of(loaded));
    for (var hook : profile.hooks()) {
      var meant = server.hasCaptured(hook) ? "" : overloads.describeOthers(hook);
      hooks.put(hook.describe(), server.stateOf(hook) + meant);
    }
    answer.put("hooks", hooks);
  }

  private static void consent(TelemetryStatus status, JsonText answer) {
    answer
        .put("consent", status.getConsent())
        .put("fields", status.getFields())
        .put("endpoint", status.getEndpoint())
        .put("nextReport", status.getNextReport())
        .put("lastReport", status.getLastReport())
        .put("lastOutcome", status.getLastOutcome());
  }

  private static String lower(Enum<?> name) {
    return name.name().toLowerCase(java.util.Locale.ROOT);
  }
}
