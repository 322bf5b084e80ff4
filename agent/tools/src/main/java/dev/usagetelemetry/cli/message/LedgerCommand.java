package dev.usagetelemetry.cli.message;

import dev.usagetelemetry.cli.Command;
import dev.usagetelemetry.cli.Documents;
import dev.usagetelemetry.cli.message.LedgerReader.Findings;
import dev.usagetelemetry.file.UnusableFile;
import dev.usagetelemetry.ledger.LedgerFiles;
import dev.usagetelemetry.model.Endpoint;
import dev.usagetelemetry.settings.BadSetting;
import dev.usagetelemetry.settings.ProcessValues;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.json.JsonMapper;

/**
 * The command {@code ledger}, which verifies, shows or sends the messages in the agent's ledger
 * file.
 */
@picocli.CommandLine.Command(
    name = "ledger",
    description = "Verifies, shows or sends the messages in a ledger.")
public final class LedgerCommand extends Command {

  enum Action {
    VERIFY,
    SHOW,
    VIEW,
    SEND;

    @Override
    public String toString() {
      return word(this);
    }
  }

  @Parameters(
      index = "0",
      paramLabel = "verify|show|view|send",
      description = {
        "verify: checks that no line before the last was changed or removed",
        "show: prints every message with each attempt to send it",
        "view: prints an HTML page, as in: ledger view FILE > page.html",
        "send: posts the messages that could not be sent, each once"
      })
  private Action action;

  @Parameters(
      index = "1",
      paramLabel = "FILE",
      description = "The ledger file, as given in the setting 'ledger'.")
  private Path file;

  @Option(
      names = "--last",
      paramLabel = "HASH",
      description = {
        "With verify, show, view and send: the hash of the last line, as printed by an earlier verify. If no"
            + " line has it, the ledger was cut off or rewritten, or rotation has deleted the line."
      })
  private @Nullable String last;

  @Option(
      names = "--endpoint",
      paramLabel = "URL",
      description = "With send: where to post the messages.")
  private @Nullable String endpoint;

  @Option(names = "--json", description = "With verify and show: prints JSON.")
  private boolean json;

  private final Set<String> warnings = new LinkedHashSet<>();
  private String problemOfSent = "";

  @Override
  public Integer call() throws BadSetting, IOException {
    if (last != null) {
      last = last.strip().toLowerCase(Locale.ROOT);
      if (!last.matches("[0-9a-f]{64}")) {
        throw usageError("--last needs a whole hash of 64 hexadecimal digits, as verify prints it");
      }
    }
    var files = new LedgerFiles(file);
    if (files.oldestFirst().isEmpty()) {
      throw new Failed("no such ledger: " + file);
    }
    try {
      return switch (action) {
        case VERIFY -> verify(check(files));
        case SHOW -> show(files);
        case VIEW -> view(files);
        case SEND -> send(files);
      };
    } catch (UnusableFile unusable) {
      throw new Failed("the ledger " + file + " " + unusable.problem(), unusable);
    }
  }

  private Findings check(LedgerFiles files) throws IOException {
    return LedgerReader.read(files, last, batch -> {}, batch -> {});
  }

  private int verify(Findings findings) {
    var proof = findings.proof();
    if (json) {
      var answer =
          JsonMapper.shared()
              .createObjectNode()
              .put("lines", proof.lines())
              .put("first", proof.first())
              .put("last", proof.last())
              .put("problem", findings.problem());
      proof.cutShort().keySet().forEach(answer.putArray("cutShort")::add);
      out().println(answer.toPrettyString());
    } else if (findings.problem().isEmpty()) {
      findings.checked().forEach(out()::println);
      printWarnings(findings, out());
      out().printf("Last hash: %s%n", proof.last());
    } else {
      printWarnings(findings, out());
    }
    return findings.problem().isEmpty() ? SUCCESS : FAILURE;
  }

  private static void printWarnings(Findings findings, PrintWriter to) {
    if (findings.problem().isEmpty()) {
      findings.cutShort().forEach(cut -> to.println("Warning: " + cut));
    } else {
      to.println("The ledger " + findings.verdict());
    }
  }

  private int show(LedgerFiles files) throws IOException {
    Consumer<List<LedgerMessage>> printer =
        batch -> {
          var sent = readSent(files, batch, false);
          batch.forEach(kept -> out().println(json ? asJson(kept, sent) : asText(kept, sent)));
        };
    return finish(LedgerReader.read(files, last, printer, printer));
  }

  private SentMessages readSent(
      LedgerFiles files, List<LedgerMessage> batch, boolean keepsDeleted) {
    var sent = new SentMessages(files.file(), batch, null, keepsDeleted);
    sent.cutShort().forEach(cut -> warnings.add("Warning: " + cut));
    problemOfSent = sent.problem();
    return sent;
  }

  /** Prints the warnings of show and view, which fail unless the files are intact. */
  private int finish(Findings findings) {
    out().flush();
    printWarnings(findings, err());
    warnings.forEach(err()::println);
    if (!problemOfSent.isEmpty()) {
      throw new Failed(problemOfSent + ", so more messages may have left than are shown");
    }
    return findings.problem().isEmpty() ? SUCCESS : FAILURE;
  }

  private static String asJson(LedgerMessage kept, SentMessages sent) {
    var answer =
        JsonMapper.shared()
            .createObjectNode()
            .put("time", kept.time().toString())
            .put("id", kept.id())
            .put("profile", kept.profile())
            .put("delivery", sent.statusOf(kept).toString())
            .put("outcome", kept.outcome())
            .put("endpoint", kept.endpoint())
            .put("consent", kept.consent());
    var attempts = answer.putArray("attempts");
    for (var each : sent.attemptsOf(kept)) {
      attempts
          .addObject()
          .put("by", each.by().toString())
          .put("time", each.time())
          .put("endpoint", each.endpoint())
          .put("outcome", each.outcome())
          .put("delivery", each.status().toString())
          .put("service", each.service())
          .putPOJO("sections", each.sections())
          .putPOJO("headers", each.headers());
    }
    return answer.set("message", kept.message()).toString();
  }

  private static String asText(LedgerMessage kept, SentMessages sent) {
    var text = new StringBuilder();
    text.append("%s  %s  %s%n".formatted(kept.time(), kept.profile(), sent.statusOf(kept)));
    for (var fact : LedgerPage.factsOf(kept, sent.attemptsOf(kept))) {
      text.append("  %-12s %s%n".formatted(fact.name(), fact.text()));
    }
    return text + MessageSink.indented(kept.message()) + "\n";
  }

  private int view(LedgerFiles files) throws IOException {
    var newest = new ArrayList<LedgerMessage>();
    var findings = LedgerReader.read(files, last, batch -> {}, newest::addAll);
    var isWhole = newest.size() == findings.messages();
    newest.addAll(findings.outcomes());
    var page = LedgerPage.of(files.file(), findings, newest, readSent(files, newest, isWhole));
    Documents.write("ledger.html", page, out());
    return finish(findings);
  }

  private int send(LedgerFiles files) throws BadSetting, IOException {
    var findings = check(files);
    if (!findings.problem().isEmpty()) {
      throw new Failed("the ledger " + findings.verdict());
    }
    var sending = new LedgerSending(files, endpoint(), ProcessValues.ofThisProcess(), err());
    try (var attempts = new AttemptsFile(files.file())) {
      Consumer<List<LedgerMessage>> sender = batch -> sending.send(batch, attempts);
      LedgerReader.read(files, last, sender, sender);
    }
    return sending.report(out()) ? SUCCESS : FAILURE;
  }

  private Endpoint endpoint() {
    if (endpoint == null) {
      throw usageError("send needs --endpoint");
    }
    try {
      return Endpoint.of(endpoint);
    } catch (IllegalArgumentException problem) {
      throw usageError("--endpoint " + problem.getMessage());
    }
  }
}
