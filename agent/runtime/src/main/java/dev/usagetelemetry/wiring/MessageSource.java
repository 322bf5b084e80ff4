package dev.usagetelemetry.wiring;

import dev.usagetelemetry.instrument.AgentThread;
import dev.usagetelemetry.model.PseudonymKeys;
import dev.usagetelemetry.recognize.HookStates;
import dev.usagetelemetry.recognize.Server;
import dev.usagetelemetry.reflect.ReadingFailed;
import dev.usagetelemetry.report.DeprecatedUse;
import dev.usagetelemetry.report.Detail;
import dev.usagetelemetry.report.MessageAssembler;
import dev.usagetelemetry.report.ReadingRunner;
import dev.usagetelemetry.report.Report;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Creates the messages of one server, each with the detail that the settings allow at that time. It
 * is separate so that a server's start does not load it.
 */
final class MessageSource {

  private static final Duration KEY_TIMEOUT = AgentThread.timeoutOfSeconds(2);

  private final AgentContext context;
  private final Server server;
  private final ReadingRunner keyReader;

  private volatile @Nullable MessageAssembler assembler;
  private @Nullable Detail detailOfAssembler;
  private @Nullable Detail detailOfLastReport;
  private volatile @Nullable NamedFields fields;

  /**
   * Whether any profile in use marks a field as deprecated; true until the profiles have been read.
   */
  private volatile boolean mayHaveMarks = true;

  private record NamedFields(Detail detail, String name) {}

  MessageSource(AgentContext context, Server server) {
    this.context = context;
    this.server = server;
    this.keyReader = new ReadingRunner(KEY_TIMEOUT, KEY_TIMEOUT, context.swallowed());
  }

  /**
   * Returns the assembler, a new one if the settings for the messages' detail have changed. It
   * reads the profiles under a lock, so the MBean's getters must not call it.
   */
  synchronized MessageAssembler assembler() throws IOException {
    var ready = assembler;
    var detail = detail();
    if (ready == null || !detail.equals(detailOfAssembler)) {
      var readers = new ServerReaders(context, server);
      ready = readers.newAssembler(detail);
      mayHaveMarks = readers.haveDeprecatedFields();
      assembler = ready;
      detailOfAssembler = detail;
    }
    return ready;
  }

  /** Returns the assembler that was created last, or null if there is none yet. Never blocks. */
  @Nullable MessageAssembler lastAssembler() {
    return assembler;
  }

  private Detail detail() {
    var settings = context.settings();
    return new Detail(
        settings.precision(),
        settings.ids(),
        settings.rotation().orElse(""),
        settings.hasReceipt());
  }

  Report next() throws IOException {
    detailOfLastReport = detail();
    var current = assembler();
    var report = current.report(MessageAssembler.Occasion.MESSAGE);
    return report.alsoLeavingOut(
        new HookStates(server)
            .missingCaptures(hook -> report.hasFieldsOf(hook, current.profile())));
  }

  /**
   * Returns whether the last message from {@link #next} is too detailed to send, because the
   * settings for its detail have changed since.
   */
  boolean isLastTooDetailed() {
    return !detail().equals(detailOfLastReport);
  }

  /**
   * Returns why the server's key for hashing ids is refused as too easy to guess; empty if it is
   * usable, absent or unreadable.
   */
  Optional<String> keyRefusal() throws IOException {
    var profile = context.profiles().get(server.profile());
    var readings = new ServerReaders(context, server).readings();
    try {
      var ids =
          keyReader.readOne(
              "pseudonymKey",
              () -> PseudonymKeys.lifetimeWith(readings.text(profile.pseudonymKey())));
      return ids.refusesKey() ? Optional.of(ids.refusal()) : Optional.empty();
    } catch (ReadingFailed reportedWithTheMessage) {
      return Optional.empty();
    }
  }

  boolean mayFindDeprecated() {
    return mayHaveMarks;
  }

  List<DeprecatedUse> deprecatedInUse() {
    var ready = assembler;
    return ready == null ? List.of() : ready.deprecatedInUse();
  }

  /**
   * Returns the hash that names the set of fields that may be sent; empty if the agent's jar is
   * unreadable.
   */
  String fields() {
    var known = fields;
    var detail = detail();
    if (known == null || !known.detail().equals(detail)) {
      known = new NamedFields(detail, new ProductFields(context, server.profile()).name());
      fields = known;
    }
    return known.name();
  }
}
