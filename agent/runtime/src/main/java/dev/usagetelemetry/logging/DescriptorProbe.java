package dev.usagetelemetry.logging;

import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.OptionalLong;

/**
 * What every JDK can tell about an open descriptor without reading or moving it.
 *
 * @param length in bytes; empty if the system gives none
 */
record DescriptorProbe(boolean canSeek, OptionalLong length) {

  /**
   * Probes a descriptor, and leaves it open.
   *
   * @throws InterruptedIOException if the thread is interrupted, so that the answers are unknown
   */
  static DescriptorProbe of(FileDescriptor descriptor) throws InterruptedIOException {
    try (var stream = new BorrowedStream(descriptor)) {
      var channel = stream.getChannel();
      var probe = new DescriptorProbe(ask(channel::position).isPresent(), ask(channel::size));
      if (!channel.isOpen()) {
        throw new InterruptedIOException();
      }
      return probe;
    }
  }

  private interface Query {
    long run() throws IOException;
  }

  private static OptionalLong ask(Query query) {
    try {
      return OptionalLong.of(query.run());
    } catch (IOException unsupported) {
      return OptionalLong.empty();
    }
  }

  /**
   * A stream that never closes its descriptor, which belongs to the host application. An interrupt
   * closes a channel, and the channel leaves the closing of the descriptor to its stream ({@code
   * implCloseChannel} in OpenJDK's {@code sun.nio.ch.FileChannelImpl}).
   */
  private static final class BorrowedStream extends FileInputStream {

    BorrowedStream(FileDescriptor descriptor) {
      super(descriptor);
    }

    @Override
    public void close() {}
  }
}
