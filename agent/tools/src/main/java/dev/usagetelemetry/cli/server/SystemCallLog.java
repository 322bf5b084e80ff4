package dev.usagetelemetry.cli.server;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * The socket calls in a log of strace, by thread. Linux keeps 15 characters of a thread's name, and
 * the agent's thread names all begin with {@code usage-telemetry}. Newer JVMs leave out the middle
 * of a longer one: {@code usage-t..ission}.
 *
 * @param all calls that were seen
 * @param agentCalls calls of the agent's threads that contact anybody. A socket without a
 *     connection does not count: with a JVM's first {@code FileChannel}, such as the ledger's lock,
 *     the JDK opens and closes one to check for IPv6
 * @param contacted whom any thread contacted, as {@code ADDRESS:PORT}, and the names it looked up;
 *     without the process itself
 */
record SystemCallLog(List<String> all, List<String> agentCalls, Set<String> contacted) {

  private static final Pattern OURS =
      Pattern.compile(
          "^\\d+<usage-t(elemetry|\\.\\.\\w+)> (?!socket\\(|<\\.\\.\\. socket resumed).*");

  /**
   * Lines of strace that are not calls: signals, such as the SIGSEGV that HotSpot uses to detect
   * null, and exits.
   */
  private static final Pattern NO_CALL = Pattern.compile("^\\d+(<.*>)? +(---|\\+\\+\\+) .*");

  /**
   * The JVM asks for the address of each socket of its own, so that its ports are known. If another
   * thread's call comes in between, the answer is on a second line.
   */
  private static final Pattern OF_ITSELF =
      Pattern.compile("^\\d+(<.*>)? +(<\\.\\.\\. )?(bind|getsockname)(\\(| resumed>).*");

  private static final Pattern ADDRESS =
      Pattern.compile(
          "sin6?_port=htons\\((\\d+)\\).*?(?:inet_addr\\(|inet_pton\\(AF_INET6, )\"([^\"]+)\"");

  /** A question to a name server has the name after twelve bytes, each part with its length. */
  private static final Pattern QUESTION = Pattern.compile("\"((?:\\\\x[0-9a-f]{2}){13,})\"");

  private static final int HEADER = 12;

  private static final String NAME = "[A-Za-z0-9_-]+(\\.[A-Za-z0-9_-]+)*";

  static List<String> command(Path log) {
    return List.of(
        "strace",
        "-f",
        // Only these calls pause a thread, not every call of the server.
        "--seccomp-bpf",
        "-qq",
        "-Y",
        // Long enough for a question to a name server, which is then in hexadecimal numbers.
        "-s",
        "300",
        "-x",
        // Connections and name look-ups begin with one of these.
        "-e",
        "trace=socket,connect,sendto,sendmsg,sendmmsg,bind,getsockname",
        "-e",
        "signal=none",
        "-o",
        log.toString());
  }

  /** Whether strace works here and can show the names of threads. */
  static boolean isStraceAvailable() throws InterruptedException {
    try {
      var line = new ArrayList<>(command(Path.of("/dev/null")));
      line.add("true");
      var process =
          new ProcessBuilder(line)
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start();
      return process.waitFor(10, TimeUnit.SECONDS) && process.exitValue() == 0;
    } catch (IOException notInstalled) {
      return false;
    }
  }

  static SystemCallLog read(Path log) throws IOException {
    var all = new ArrayList<String>();
    var own = new HashSet<String>();
    // The server's thread names may be in any encoding.
    for (var line : Files.readAllLines(log, StandardCharsets.ISO_8859_1)) {
      if (OF_ITSELF.matcher(line).matches()) {
        own.add(port(line));
      } else if (!NO_CALL.matcher(line).matches()) {
        all.add(line);
      }
    }
    var contacted = new TreeSet<String>();
    for (var line : all) {
      var address = ADDRESS.matcher(line);
      while (address.find()) {
        if (!own.contains(address.group(1))) {
          contacted.add(address.group(2) + ":" + address.group(1));
        }
      }
      var question = QUESTION.matcher(line);
      while (question.find()) {
        contacted.addAll(nameIn(question.group(1)));
      }
    }
    return new SystemCallLog(
        all, all.stream().filter(line -> OURS.matcher(line).matches()).toList(), contacted);
  }

  private static String port(String line) {
    var address = ADDRESS.matcher(line);
    return address.find() ? address.group(1) : "";
  }

  /** The name that a name server is asked for; none if the bytes are no question. */
  private static Set<String> nameIn(String bytes) {
    var question = HexFormat.ofDelimiter("").parseHex(bytes.replace("\\x", ""));
    var name = new StringBuilder();
    var at = HEADER;
    while (at < question.length && question[at] > 0 && at + question[at] < question.length) {
      var part = new String(question, at + 1, question[at], StandardCharsets.ISO_8859_1);
      name.append(name.isEmpty() ? "" : ".").append(part);
      at += 1 + question[at];
    }
    var isQuestion = at < question.length && question[at] == 0 && name.toString().matches(NAME);
    return isQuestion ? Set.of(name.toString()) : Set.of();
  }
}
