package dev.usagetelemetry.cli.message;

import dev.usagetelemetry.cli.Command;
import dev.usagetelemetry.cli.Documents;
import dev.usagetelemetry.cli.message.LedgerReader.Findings;
import dev.usagetelemetry.file.UnusableFile;
import dev.usagetelemetry.ledger.LedgerFiles;
import dev.usagetelemetry.model.Endpoint;
import dev.usagetelemetry.settings.ProcessValues;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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
        "show: prints every message with its time and outcome",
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
            + " line has it, the ledger was cut off or rewritten."
      })
  private @Nullable String last;

  @Option(
      names = "--endpoint",
      paramLabel = "URL",
      description = "With send: where to post the messages.")
  private @Nullable String endpoint;

  @Option(names = "--json", description = "With verify and show: prints JSON.")
  private boolean json;

  @Override
  public Integer call() throws IOException {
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
    } catch (UncheckedIOException wrapped) {
      throw wrapped.getCause();
    }
  }

  /** Checks the ledger, and fails if a line seems to be an entry but has been forged. */
  private Findings check(LedgerFiles files) throws IOException {
    var findings = LedgerReader.read(files, last, batch -> {}, batch -> {});
    if (findings.proof().problem().isEmpty()) {
      requireReadable(findings);
    }
    return findings;
  }

  private static void requireReadable(Findings findings) {
    if (!findings.unreadable().isEmpty()) {
      throw new Failed(findings.unreadable());
    }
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
      proof.cutShort().forEach(answer.putArray("cutShort")::add);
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
      findings.cutShort().forEach(to::println);
    } else {
      to.println("The ledger is not intact: " + findings.problem());
    }
  }

  private int show(LedgerFiles files) throws IOException {
    var findings = check(files);
    requireReadable(findings);
    Consumer<List<LedgerMessage>> printer =
        batch -> {
          var sent = new SentMessages(files.file(), batch);
          batch.forEach(kept -> out().println(json ? asJson(kept, sent) : asText(kept, sent)));
        };
    LedgerReader.read(files, last, printer, printer);
    out().flush();
    printWarnings(findings, err());
    return SUCCESS;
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
          .put("time", each.time())
          .put("endpoint", each.endpoint())
          .put("outcome", each.outcome())
          .put("delivery", each.status().toString());
    }
    return answer.set("message", kept.message()).toString();
  }

  private static String asText(LedgerMessage kept, SentMessages sent) {
    var text = new StringBuilder();
    text.append("%s  %s  %s%n".formatted(kept.time(), kept.profile(), sent.statusOf(kept)));
    for (var fact : LedgerPage.factsOf(kept, sent)) {
      text.append("  %-12s %s%n".formatted(fact.name(), fact.text()));
    }
    return text + MessageSink.indented(kept.message()) + "\n";
  }

  private int view(LedgerFiles files) throws IOException {
    var newest = new ArrayList<LedgerMessage>();
    var findings = LedgerReader.read(files, last, batch -> {}, newest::addAll);
    var sent = new SentMessages(files.file(), newest);
    Documents.write("ledger.html", LedgerPage.of(findings, newest, sent), out());
    out().flush();
    requireReadable(findings);
    printWarnings(findings, err());
    return SUCCESS;
  }

  private int send(LedgerFiles files) throws IOException {
    var problem = check(files).problem();
    if (!problem.isEmpty()) {
      throw new Failed("the ledger is not intact: " + problem);
    }
    var sending = new LedgerSending(files, endpoint(), ProcessValues.ofThisProcess(), err());
    LedgerReader.read(files, last, sending::send, sending::send);
    sending.reportPause();
    out().printf("%s sent, %s could not be sent%n", sending.sent(), sending.failed());
    return sending.failed() == 0 && sending.isComplete() ? SUCCESS : FAILURE;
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
