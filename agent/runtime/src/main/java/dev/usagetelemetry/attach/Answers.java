package dev.usagetelemetry.attach;

import dev.usagetelemetry.capture.Retention;
import dev.usagetelemetry.model.Ids;
import dev.usagetelemetry.model.LogText;
import dev.usagetelemetry.model.Policy;
import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.recognize.HookStates;
import dev.usagetelemetry.recognize.Server;
import dev.usagetelemetry.report.MessageAssembler.Occasion;
import dev.usagetelemetry.report.MessageJson;
import dev.usagetelemetry.wiring.AgentContext;
import dev.usagetelemetry.wiring.AllLoadedClasses;
import dev.usagetelemetry.wiring.ServerMessageSender;
import dev.usagetelemetry.wiring.ServerReporter;
import dev.usagetelemetry.wiring.Telemetry;
import dev.usagetelemetry.wiring.TelemetryStatus;
import java.io.IOException;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Answers a command line that attaches to this JVM: {@code preview} shows the message that would be
 * sent now, {@code explain} how it is made, {@code status} the consent and the last outcome. {@code
 * optout}, which {@code entry.Premain} has already recorded, gets the answer of {@code status}. An
 * answer reveals no value of the server that a message could not contain.
 */
public final class Answers {

  /**
   * The JSON key that lists the settings which were ignored, such as those set after the JVM had
   * started.
   */
  public static final String IGNORED_SETTINGS = "ignoredSettings";

  /** The JSON key that confirms an opt-out. {@code entry.Question} repeats it. */
  public static final String OPTED_OUT = "optedOut";

  /** The JSON key of the product's name in the disclosure, if the settings have renamed it. */
  public static final String DISCLOSED_NAME = "disclosedName";

  /** The JSON key of the captures that may give a wrong value, each with what to do about it. */
  public static final String WARNINGS = "warnings";

  /** The JSON key of the key file's name, in a preview whose ids were made without that file. */
  public static final String UNREAD_KEY_FILE = "unreadKeyFile";

  /** The JSON key of the name of a short profile's product that lacks only a port to start. */
  public static final String AWAITS_PORT = "awaitsPort";

  /**
   * The request to collect garbage, which has no answer. Only {@code preview -- COMMAND} sends it,
   * to the JVMs that it has started.
   */
  public static final String COLLECT_GARBAGE = "collect-garbage";

  /**
   * The question whether the disclosure has missed the server's log, and the key of its answer.
   * Only {@code preview -- COMMAND} asks it, and prints no JSON of it.
   */
  public static final String MISSED_LOG = "missed-log";

  private final AgentContext context;
  private final @Nullable Telemetry telemetry;
  private final @Nullable Retention retention;

  /**
   * Creates the responder to the command line's questions.
   *
   * @param telemetry null until the agent's reporting thread has started
   */
  public Answers(
      AgentContext context, @Nullable Telemetry telemetry, @Nullable Retention retention) {
    this.context = context;
    this.telemetry = telemetry;
    this.retention = retention;
  }

  /**
   * Writes the answer to a question of the command line into a file.
   *
   * @param question {@code COMMAND:FILE}, where the command is status, optout, preview, explain,
   *     {@link #MISSED_LOG} or {@link #COLLECT_GARBAGE}
   */
  public void writeAnswerTo(String question) {
    try {
      var colon = question.indexOf(':');
      var command = question.substring(0, colon);
      if (command.equals(COLLECT_GARBAGE)) {
        collectGarbage();
      }
      var answer = answerTo(command.equals("optout") ? "status" : command);
      if (answer != null) {
        AnswerFile.write(question.substring(colon + 1), answer);
      }
    } catch (IOException unreadableJar) {
      // The answer file stays empty, which tells the command line that there is no answer.
    }
  }

  private @Nullable String answerTo(String question) throws IOException {
    if (!List.of("status", "preview", "explain", MISSED_LOG).contains(question)) {
      return null;
    }
    var text = new StringWriter();
    try (var answer = new JsonFactory().createGenerator(ObjectWriteContext.empty(), text)) {
      answer.writeStartObject();
      write(question, answer);
      answer.writeEndObject();
    }
    return text.toString();
  }

  private void write(String question, JsonGenerator answer) throws IOException {
    var status = telemetry == null ? null : telemetry.status();
    var server = status == null ? context.choice().bestKnown() : status.server();
    answer.writeStringProperty("state", AgentState.of(server, status).token());
    context
        .choice()
        .productWithoutPort()
        .ifPresent(name -> answer.writeStringProperty(AWAITS_PORT, name));
    var unfollowed =
        context
            .unfollowed()
            .beside(status == null ? null : context.profiles().header(status.server().profile()));
    if (!unfollowed.isEmpty()) {
      answer.writeStringProperty("unfollowed", String.join(", ", unfollowed));
    }
    // Listing the ignored settings also rereads the system properties, so that an opt-out which the
    // server has just set counts.
    var ignored = new ArrayList<>(context.ignoredSettings());
    if (status != null) {
      status.reporter().messages().unusedVersion().ifPresent(ignored::add);
    }
    writeIgnored(ignored, answer);
    if (question.equals("explain")) {
      givenHooks(answer);
    }
    if (status == null && context.isOptedOutByCommand()) {
      answer.writeBooleanProperty(OPTED_OUT, true);
    }
    if (server == null) {
      if (DormantAnswer.countsAnyServer(context.settings())) {
        answer.writeBooleanProperty(DormantAnswer.UNKNOWN_SERVERS, true);
      }
      return;
    }
    var profile = context.profiles().get(server.profile());
    answer.writeStringProperty("product", profile.product());
    context
        .settings()
        .product()
        .filter(name -> !name.equals(profile.product()))
        .ifPresent(name -> answer.writeStringProperty(DISCLOSED_NAME, name));
    answer.writeStringProperty("profile", profile.id());
    if (question.equals(MISSED_LOG)) {
      var reach = status == null ? null : status.log().missedDisclosure();
      if (reach != null) {
        answer.writeStringProperty(MISSED_LOG, reach.name());
      }
      return;
    } else if (!question.equals("status")) {
      preview(
          status == null
              ? new ServerReporter(context, server, profile.header())
              : status.reporter(),
          answer);
      var isOwn = context.profiles().ownIds(context.settings().brandedFor()).contains(profile.id());
      var warnings =
          CaptureWarnings.of(
              profile, server.captured(), new AllLoadedClasses(context.instrumentation()));
      if (isOwn && !warnings.isEmpty()) {
        writeTexts(WARNINGS, warnings, answer);
      }
    }
    if (question.equals("explain")) {
      answer.writeStringProperty("rank", lower(profile.rank()));
      if (profile.storesKey() && context.settings().ids() == Ids.PERIOD) {
        answer.writeStringProperty("keyFile", profile.keyFile());
      }
      others(server, answer);
      hooks("hooks", server, profile, answer);
    }
    if (status != null && !question.equals("preview")) {
      consent(status, answer);
      deprecated(status.reporter().messages(), answer);
      notices(status, answer);
    }
    if (question.equals("explain")) {
      Cost.addTo(answer, context.instrumentation(), status);
    }
  }

  static void writeIgnored(List<LogText> ignored, JsonGenerator answer) {
    if (!ignored.isEmpty()) {
      answer.writeArrayPropertyStart(IGNORED_SETTINGS);
      ignored.forEach(line -> answer.writeString(line.body()));
      answer.writeEndArray();
    }
  }

  private void preview(ServerReporter reporter, JsonGenerator answer) throws IOException {
    var assembler = reporter.messages().assembler();
    var begin = System.nanoTime();
    var whole = assembler.report(Occasion.PREVIEW);
    var allowed = reporter.consent().limits();
    var report = whole.sending(allowed::covers, allowed::coversToken);
    answer.writeName("message").writeRawValue(MessageJson.indented(report.message()));
    if (!report.withheld().isEmpty()) {
      answer.writeName("keptBack").writeRawValue(MessageJson.indented(report.withheld()));
    }
    writeTexts("leftOut", report.leftOut(), answer);
    writeTexts("absent", report.absent(), answer);
    if (assembler.lacksStoredKey()) {
      answer.writeStringProperty(UNREAD_KEY_FILE, assembler.profile().keyFile());
    }
    answer.writeNumberProperty("millis", (System.nanoTime() - begin) / 1_000_000);
  }

  private static void writeTexts(String key, Map<String, String> texts, JsonGenerator answer) {
    answer.writeObjectPropertyStart(key);
    texts.forEach(answer::writeStringProperty);
    answer.writeEndObject();
  }

  /**
   * Forces a garbage collection, so that the next preview lacks the objects that the server has
   * released, as a later report would. This stops a server with a large heap for seconds.
   */
  private void collectGarbage() {
    if (retention == null) {
      System.gc();
    } else {
      retention.collectOtherGarbage();
    }
  }

  /**
   * Writes the other known products that were seen in this JVM, each with its rank (product,
   * framework, ...) and whether it is running.
   */
  private void others(Server chosen, JsonGenerator answer) throws IOException {
    var others = new TreeMap<String, String>();
    for (var server : context.servers().values()) {
      var header = context.profiles().header(server.profile());
      var isThere = server.hasLoadedCode() || server.hasEverStarted();
      if (server != chosen && isThere && header.rank() != Profile.Rank.UNKNOWN) {
        var rank = lower(header.rank());
        others.put(
            server.profile(),
            server.isRunning() ? rank + ", started" : rank + ", loaded but not started");
      }
    }
    writeTexts("others", others, answer);
  }

  /** Writes the state of each hook of the operator's or the vendor's profiles, whoever reports. */
  private void givenHooks(JsonGenerator answer) throws IOException {
    var ids = new TreeSet<>(context.profiles().customIds());
    ids.addAll(context.settings().brandedFor());
    answer.writeObjectPropertyStart("givenHooks");
    for (var id : ids) {
      hooks(
          id,
          context.servers().getOrDefault(id, new Server(id)),
          context.profiles().get(id),
          answer);
    }
    answer.writeEndObject();
  }

  private void hooks(String key, Server server, Profile profile, JsonGenerator answer) {
    var hooks = new TreeMap<String, String>();
    var loaded = new AllLoadedClasses(context.instrumentation()).loaded();
    var overloads = new Overloads(List.of(loaded));
    for (var hook : profile.hooks()) {
      var hint = server.hasCaptured(hook) ? "" : overloads.describeOthers(hook);
      hooks.put(hook.describe(), new HookStates(server).of(hook) + hint);
    }
    writeTexts(key, hooks, answer);
  }

  private void consent(TelemetryStatus status, JsonGenerator answer) {
    var consent = status.currentConsent();
    var isOff = status.reporter().isSwitchedOff();
    var nextReport = isOff ? "" : status.getNextReport();
    answer
        .writeStringProperty(
            "consent", status.getConsent() + (isOff ? Policy.OFF_NEEDS_RESTART : ""))
        .writeBooleanProperty(OPTED_OUT, status.hasOptedOut() || context.isOptedOutByCommand())
        .writeStringProperty("optOutVariable", status.optOutVariable())
        .writeStringProperty("fields", status.getFields())
        .writeStringProperty("endpoint", status.getEndpoint())
        .writeStringProperty("nextReport", nextReport)
        .writeStringProperty("lastReport", status.getLastReport())
        .writeStringProperty("lastOutcome", status.getLastOutcome());
    consent
        .limits()
        .renewal()
        .ifPresent(line -> answer.writeStringProperty("renewal", line.body()));
    var granted = consent.asGranted();
    if (granted == null || granted.allowsLabel()) {
      context
          .settings()
          .service()
          .ifPresent(label -> answer.writeStringProperty("service", label.text()));
    }
  }

  private static void deprecated(ServerMessageSender sender, JsonGenerator answer) {
    answer.writeArrayPropertyStart("deprecated");
    for (var use : sender.deprecatedInUse()) {
      answer.writeStartObject().writeStringProperty("feature", use.feature());
      if (!use.deprecation().removal().isEmpty()) {
        answer.writeStringProperty("removal", use.deprecation().removal());
      }
      answer.writeStringProperty("text", use.describe()).writeEndObject();
    }
    answer.writeEndArray();
  }

  private static void notices(TelemetryStatus status, JsonGenerator answer) {
    answer.writeObjectPropertyStart("notices").writeArrayPropertyStart("lines");
    status.getNotices().lines().forEach(answer::writeString);
    answer.writeEndArray().writeArrayPropertyStart("scope");
    status.reporter().messages().notices().scope().forEach(line -> answer.writeString(line.body()));
    answer.writeEndArray();
    var advisories = status.getAdvisories();
    if (advisories != null) {
      answer.writeNumberProperty("advisories", advisories);
    }
    answer
        .writeStringProperty("severity", status.getSeverity())
        .writeStringProperty("newerVersion", status.getNewerVersion())
        .writeStringProperty("supportEnds", status.getSupportEnds())
        .writeEndObject();
  }

  private static String lower(Enum<?> name) {
    return name.name().toLowerCase(Locale.ROOT);
  }
}
