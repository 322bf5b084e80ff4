package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Resource;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.process.ClientSources;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Jdk;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Outside Linux, a message that was shown is sent, and one that went to the null device is not.
 * Each server runs on a Linux JDK that sees no {@code /proc}.
 */
@Tag("full")
@Tag("any-jdk")
class WithoutProcIT {

  /** What {@code /dev/fd} has. Each constant holds the shell command that makes it so. */
  enum DevFd {
    /** As on macOS. */
    OPEN_FILES("mount --rbind \"$PWD/proc\" /proc/all; ln -s all/self/fd /proc/fd"),
    /** As on Windows. */
    NOTHING("mkdir /proc/fd"),
    /** As on FreeBSD: devices of its own for the standard streams. */
    OWN_DEVICES("mkdir /proc/fd; for n in 0 1 2; do mknod /proc/fd/$n c 240 $n; done");

    private final String setUp;

    DevFd(String setUp) {
      this.setUp = setUp;
    }
  }

  /**
   * For a terminal that is open for appending, the JDK gives the position 0 and the length 0, as it
   * does for every terminal on macOS.
   */
  private static final String TERMINAL = "script -qec 'sh server 2>>/dev/tty' /dev/null";

  private static final String NOT_SHOWN = "not sent: it could not be shown";

  @TempDir static Path classes;
  private static String classPath;

  @TempDir Path directory;

  @BeforeAll
  static void compile() throws IOException {
    var jdk = Jdk.required(8);
    classPath = ClientSources.compile(jdk, ".", "old-java/OldServer.java", classes).toString();
  }

  static Stream<Arguments> systems() {
    return Stream.of(8, 11, 17, 25)
        .flatMap(
            java -> Stream.of(DevFd.OPEN_FILES, DevFd.NOTHING).map(it -> Arguments.of(java, it)));
  }

  @ParameterizedTest
  @MethodSource("systems")
  void a_log_file_or_a_redirected_console_shows_the_message(int java, DevFd system)
      throws IOException {
    for (var line :
        new String[] {
          "sh server", "sh server 2>&1 | cat", "sh server server.log >/dev/null 2>&1"
        }) {
      try (var receiver = new Receiver();
          var process = start(java, system, receiver, line)) {
        var uptime = receiver.awaitAny().at("/uptime").asString();
        var log = directory.resolve("server.log");
        assertThat(process.console() + (Files.exists(log) ? Files.readString(log) : ""))
            .as(line)
            .contains("\nTelemetry\n", uptime);
      }
    }
  }

  @ParameterizedTest
  @MethodSource("systems")
  void a_log_and_a_console_that_lead_to_the_null_device_send_nothing(int java, DevFd system)
      throws IOException {
    Files.createSymbolicLink(directory.resolve("null.log"), Path.of("/dev/null"));
    Files.createSymbolicLink(directory.resolve("zero.log"), Path.of("/dev/zero"));
    assertSendsNothing(java, system, "sh server null.log >/dev/null 2>&1");
    assertSendsNothing(java, system, "sh server zero.log >>/dev/null 2>&1");
  }

  @Test
  void a_device_that_only_stands_for_a_descriptor_does_not_hide_the_null_device()
      throws IOException {
    assertSendsNothing(17, DevFd.OWN_DEVICES, "sh server >/dev/null 2>&1");
  }

  @Test
  void a_terminal_like_that_of_macos_shows_the_message() throws IOException {
    try (var receiver = new Receiver();
        var process = start(17, DevFd.OPEN_FILES, receiver, TERMINAL)) {
      receiver.awaitAny();
      assertThat(process.out()).containsOnlyOnce("To opt out");
    }
  }

  @Test
  void a_console_that_may_be_the_null_device_names_the_remedy() throws IOException {
    assertThat(assertSendsNothing(17, DevFd.NOTHING, TERMINAL))
        .contains("cannot tell this console from the null device", "a log file, or redirect")
        .doesNotContain("could not be disclosed");
  }

  /** Returns what the console has shown. */
  private String assertSendsNothing(int java, DevFd system, String line) throws IOException {
    try (var receiver = new Receiver();
        var process = start(java, system, receiver, line)) {
      Wait.until(() -> Files.readString(process.ledger()).contains(NOT_SHOWN));
      assertThat(receiver.bodies()).as(line).isEmpty();
      return process.console();
    }
  }

  /**
   * Runs a line of the shell, in which {@code sh server [LOG]} starts the server. Without {@code
   * /proc}, a Linux JDK must be told where its libraries are.
   */
  private JavaProcess start(int java, DevFd system, Receiver receiver, String line)
      throws IOException {
    var jdk = Jdk.required(java);
    Files.writeString(
        directory.resolve("server"),
        """
        export LD_LIBRARY_PATH="$JDK/lib:$JDK/lib/jli:$JDK/lib/amd64/jli:$JDK/jre/lib/amd64/jli"
        exec "$JDK/bin/java" -cp "$CLASSES" planted.OldServer serve "$@"
        """);
    var withoutProc =
        """
        mkdir -p proc dev; mount --rbind /proc proc; mount -t tmpfs none dev; mkdir dev/pts
        for it in null zero random urandom tty; do touch dev/$it; mount --bind /dev/$it dev/$it; done
        mount -t devpts -o newinstance none dev/pts; ln -s pts/ptmx dev/ptmx; ln -s /proc/fd dev/fd
        mount --rbind dev /dev; mount -t tmpfs none /proc; mkdir /proc/all
        """;
    var profile = Resource.file("/old-server.json");
    return new JavaCommand(directory)
        .program(Path.of("unshare"), "--mount", "sh", "-ec")
        .argument(withoutProc + system.setUp + "\n" + line)
        .variable("JDK", jdk.toString())
        .variable("CLASSES", classPath)
        .agent("profiles=%s,first-report=PT1S,endpoint=%s".formatted(profile, receiver.url()))
        .keepingLedger()
        .start();
  }
}
