package dev.usagetelemetry.it.fault;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;

/** Odd things in the place of a regular file. */
enum OddFile {
  PIPE("a named pipe") {
    @Override
    Path createIn(Path folder) throws IOException {
      var pipe = folder.resolve("odd");
      Machine.run(folder, "mkfifo", pipe.toString());
      return pipe;
    }
  },
  ZEROS("an endless device") {
    @Override
    Path createIn(Path folder) {
      return Path.of("/dev/zero");
    }
  },
  FULL("a full device") {
    @Override
    Path createIn(Path folder) {
      return Path.of("/dev/full");
    }
  },
  FOLDER("a folder") {
    @Override
    Path createIn(Path folder) throws IOException {
      return Files.createDirectory(folder.resolve("odd"));
    }
  },
  SOCKET("a socket") {
    @Override
    Path createIn(Path folder) throws IOException {
      // The path of a socket may have at most 108 bytes.
      var socket = Files.createTempDirectory("odd").resolve("s");
      try (var server =
          java.nio.channels.ServerSocketChannel.open(java.net.StandardProtocolFamily.UNIX)) {
        server.bind(java.net.UnixDomainSocketAddress.of(socket));
      }
      return socket;
    }
  },
  DANGLING("a broken link") {
    @Override
    Path createIn(Path folder) throws IOException {
      return Files.createSymbolicLink(folder.resolve("odd"), folder.resolve("nowhere/at/all"));
    }
  },
  CIRCULAR("a link to itself") {
    @Override
    Path createIn(Path folder) throws IOException {
      return Files.createSymbolicLink(folder.resolve("odd"), folder.resolve("odd"));
    }
  },
  BELOW_A_FILE("a path through a file") {
    @Override
    Path createIn(Path folder) throws IOException {
      return Files.writeString(folder.resolve("odd"), "x").resolve("below");
    }
  },
  HUGE("a file of 300 MB") {
    @Override
    Path createIn(Path folder) throws IOException {
      var huge = folder.resolve("odd");
      try (var file = new RandomAccessFile(huge.toFile(), "rw")) {
        file.setLength(300L << 20);
      }
      return huge;
    }
  },
  BINARY("a class file") {
    @Override
    Path createIn(Path folder) throws IOException {
      var odd = folder.resolve("odd");
      try (var in = Object.class.getResourceAsStream("Object.class")) {
        Files.write(odd, in.readAllBytes());
      }
      return odd;
    }
  },
  WIDE("a UTF-16 text") {
    @Override
    Path createIn(Path folder) throws IOException {
      return Files.write(folder.resolve("odd"), "mode=off\nconsole=auto\n{}".getBytes(UTF_16));
    }
  },
  UNTERMINATED("an incomplete escape sequence") {
    @Override
    Path createIn(Path folder) throws IOException {
      return Files.write(folder.resolve("odd"), "mode=\\u00".getBytes(UTF_8));
    }
  };

  private final String words;

  OddFile(String words) {
    this.words = words;
  }

  /** Creates it in a folder of the test. */
  abstract Path createIn(Path folder) throws IOException;

  @Override
  public String toString() {
    return words;
  }
}
