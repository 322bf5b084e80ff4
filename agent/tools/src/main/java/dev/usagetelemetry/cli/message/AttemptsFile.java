package dev.usagetelemetry.cli.message;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.usagetelemetry.cli.Command;
import dev.usagetelemetry.ledger.DeliveryStatus;
import dev.usagetelemetry.model.Endpoint;
import dev.usagetelemetry.model.HeaderField;
import dev.usagetelemetry.schedule.CycleOutcome;
import dev.usagetelemetry.transmit.Payload;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The file {@code FILE.attempts}, locked for one {@code ledger send}. It gets a JSON line before
 * and after each request, so that a command that is killed leaves a trace.
 */
final class AttemptsFile implements Closeable {

  private final FileChannel channel;

  /** Creates the file if necessary and locks it, or fails if another process has the lock. */
  AttemptsFile(Path ledger) throws IOException {
    var file = beside(ledger);
    if (Files.exists(file) && !Files.isRegularFile(file)) {
      throw new Command.Failed("the file " + file + " is not a regular file");
    }
    channel = FileChannel.open(file, CREATE, READ, WRITE);
    // Lock a byte far behind the end, since Windows lets no other process read a locked byte.
    if (channel.tryLock(Long.MAX_VALUE - 1, 1, false) == null) {
      channel.close();
      throw new Command.Failed(
          "another ledger send is sending this ledger; try again when it has ended");
    }
  }

  static Path beside(Path ledger) {
    return ledger.resolveSibling(ledger.getFileName() + ".attempts");
  }

  /**
   * Returns the content as a stream that must not be closed. Do not open the file a second time: on
   * Unix, closing any descriptor of a file releases the lock.
   */
  InputStream content() throws IOException {
    return Channels.newInputStream(channel.position(0));
  }

  /** Records that a request with these sections begins, and returns the line for {@link #end}. */
  ObjectNode begin(LedgerMessage kept, Endpoint endpoint, List<String> sections, Payload payload)
      throws IOException {
    var line = JsonMapper.shared().createObjectNode().put("id", kept.id());
    line.put("profile", kept.profile()).put("endpoint", endpoint.toString());
    sections.forEach(line.putArray("sections")::add);
    payload.headers().stream().map(HeaderField::name).forEach(line.putArray("headers")::add);
    append(line);
    return line;
  }

  void end(ObjectNode line, CycleOutcome outcome) throws IOException {
    line.put("outcome", outcome.toString());
    append(line.put("delivery", DeliveryStatus.of(outcome).toString()));
  }

  private void append(ObjectNode line) throws IOException {
    line.put("time", Instant.now().truncatedTo(ChronoUnit.SECONDS).toString());
    var last = ByteBuffer.allocate(1);
    var isClosed = channel.read(last, Math.max(0, channel.size() - 1)) < 1 || last.get(0) == '\n';
    var text = (isClosed ? "" : "\n") + line + "\n";
    Channels.newOutputStream(channel.position(channel.size())).write(text.getBytes(UTF_8));
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
