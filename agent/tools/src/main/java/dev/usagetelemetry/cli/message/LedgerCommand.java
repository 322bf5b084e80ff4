package dev.usagetelemetry.cli.message;

import dev.usagetelemetry.cli.Command;
import dev.usagetelemetry.file.UnusableFile;
import dev.usagetelemetry.ledger.LedgerFiles;
import dev.usagetelemetry.ledger.LedgerLine;
import dev.usagetelemetry.ledger.LedgerProof;
import dev.usagetelemetry.model.Endpoint;
import dev.usagetelemetry.settings.ProcessValues;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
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
        "verify: checks that nothing was changed or removed",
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
        "With verify and send: the hash of the last line, as printed by an earlier verify. If no"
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
    var lines = lines(files);
    var proof = LedgerProof.of(lines, files.mayHaveLostOlder());
    return switch (action) {
      case VERIFY -> verify(proof, lines);
      case SHOW -> show(LedgerMessage.in(lines), proof);
      case VIEW -> view(proof, lines);
      case SEND -> send(files, proof, lines);
    };
  }

  private List<LedgerLine> lines(LedgerFiles files) {
    try {
      return files.lines();
    } catch (UnusableFile unusable) {
      throw new Failed("the ledger " + file + " " + unusable.problem(), unusable);
    }
  }

  private int verify(LedgerProof proof, List<LedgerLine> lines) {
    var problem = problem(proof, lines);
    if (json) {
      var answer =
          JsonMapper.shared()
              .createObjectNode()
              .put("lines", proof.lines())
              .put("first", proof.first())
              .put("last", proof.last())
              .put("problem", problem);
      proof.cutShort().forEach(answer.putArray("cutShort")::add);
      out().println(answer.toPrettyString());
    } else if (problem.isEmpty()) {
      out()
          .printf(
              "%s lines, starting with number %s: none changed, none missing.%n",
              proof.lines(), proof.first());
      if (proof.first() > 1) {
        out()
            .printf(
                "Earlier lines were in older files, of which the agent keeps %s.%n",
                LedgerFiles.KEPT);
      }
      cutShort(proof, out());
      out().printf("Last hash: %s%n", proof.last());
    } else {
      out().println("The ledger is not intact: " + problem);
    }
    return problem.isEmpty() ? SUCCESS : FAILURE;
  }

  private String problem(LedgerProof proof, List<LedgerLine> lines) {
    if (!proof.problem().isEmpty()) {
      return proof.problem();
    }
    if (last != null && lines.stream().noneMatch(line -> line.hash().equals(last))) {
      return "no line has the hash in --last: the end was cut off or the ledger was replaced";
    }
    return LedgerMessage.in(lines).stream()
        .filter(kept -> !kept.contradiction().isEmpty())
        .map(kept -> "the lines of message " + kept.id() + " disagree: " + kept.contradiction())
        .findFirst()
        .orElse("");
  }

  private static void cutShort(LedgerProof proof, PrintWriter to) {
    for (var line : proof.cutShort()) {
      to.printf("Line %s %s.%n", line, LedgerLine.Kind.CUT_SHORT.words());
    }
  }

  private int show(List<LedgerMessage> messages, LedgerProof proof) {
    for (var kept : messages) {
      if (json) {
        out()
            .println(
                JsonMapper.shared()
                    .createObjectNode()
                    .put("time", kept.time())
                    .put("id", kept.id())
                    .put("profile", kept.profile())
                    .put("outcome", kept.outcome())
                    .set("message", kept.message())
                    .toString());
      } else {
        out().printf("%s  %s  %s%n", kept.time(), kept.profile(), kept.outcomeInWords());
        out().println(MessageSink.indented(kept.message()) + "\n");
      }
    }
    out().flush();
    cutShort(proof, err());
    return SUCCESS;
  }

  private int view(LedgerProof proof, List<LedgerLine> lines) {
    out().print(LedgerPage.of(LedgerMessage.in(lines), problem(proof, lines)));
    out().flush();
    cutShort(proof, err());
    return SUCCESS;
  }

  private int send(LedgerFiles files, LedgerProof proof, List<LedgerLine> lines)
      throws IOException {
    var problem = problem(proof, lines);
    if (!problem.isEmpty()) {
      throw new Failed("the ledger is not intact: " + problem);
    }
    var sending = new LedgerSending(files, endpoint(), ProcessValues.ofThisProcess(), err());
    sending.send(LedgerMessage.in(lines));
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
