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
 * The network system calls of a server, parsed from a log of {@code strace}. {@code verify} uses
 * them to show that an opted-out agent contacts nobody.
 *
 * <p>The agent's threads have names that begin with {@code usage-telemetry}. Linux keeps 15
 * characters, and newer JVMs shorten a name in the middle, as in {@code usage-t..ission}.
 *
 * @param all the traced calls, except {@code bind} and {@code getsockname}
 * @param agentCalls those of the agent's threads, except {@code socket}: the JDK opens one to test
 *     for IPv6 when a {@code FileChannel} is first used, as by the ledger's lock
 * @param contacted each {@code ADDRESS:PORT} and host name that any thread has contacted or looked
 *     up, except the process's own ports
 */
record SystemCallLog(List<String> all, List<String> agentCalls, Set<String> contacted) {

  private static final Pattern AGENT_THREAD_CALL =
      Pattern.compile(
          "^\\d+<usage-t(elemetry|\\.\\.\\w+)> (?!socket\\(|<\\.\\.\\. socket resumed).*");

  /**
   * Matches the lines of strace that report a signal or an exit, and not a call. HotSpot, for
   * example, uses SIGSEGV for null checks.
   */
  private static final Pattern NO_CALL = Pattern.compile("^\\d+(<.*>)? +(---|\\+\\+\\+) .*");

  /**
   * Matches {@code bind} and {@code getsockname}, which reveal the process's own ports. If another
   * thread's call interrupts such a call, strace prints its result on a second line.
   */
  private static final Pattern OWN_ADDRESS_CALL =
      Pattern.compile("^\\d+(<.*>)? +(<\\.\\.\\. )?(bind|getsockname)(\\(| resumed>).*");

  private static final Pattern ADDRESS =
      Pattern.compile(
          "sin6?_port=htons\\((\\d+)\\).*?(?:inet_addr\\(|inet_pton\\(AF_INET6, )\"([^\"]+)\"");

  /**
   * Matches a buffer in strace's hexadecimal notation that is long enough for a DNS query: a header
   * of 12 bytes, followed by a host name.
   */
  private static final Pattern DNS_QUERY = Pattern.compile("\"((?:\\\\x[0-9a-f]{2}){13,})\"");

  private static final int HEADER = 12;

  private static final String NAME = "[A-Za-z0-9_-]+(\\.[A-Za-z0-9_-]+)*";

  static List<String> command(Path log) {
    return List.of(
        "strace",
        "-f",
        // Pause a thread only for the traced calls, so that the server is slowed down less.
        "--seccomp-bpf",
        "-qq",
        "-Y",
        // Print enough bytes for a DNS query, in hexadecimal.
        "-s",
        "300",
        "-x",
        // Every connection and every DNS lookup uses one of these calls.
        "-e",
        "trace=socket,connect,sendto,sendmsg,sendmmsg,bind,getsockname",
        "-e",
        "signal=none",
        "-o",
        log.toString());
  }

  /**
   * Returns whether {@code strace} is installed, is allowed to trace, and can print thread names.
   */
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
    // Read as ISO-8859-1, because the server's thread names may be in any encoding.
    for (var line : Files.readAllLines(log, StandardCharsets.ISO_8859_1)) {
      if (OWN_ADDRESS_CALL.matcher(line).matches()) {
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
      var question = DNS_QUERY.matcher(line);
      while (question.find()) {
        contacted.addAll(nameIn(question.group(1)));
      }
    }
    return new SystemCallLog(
        all,
        all.stream().filter(line -> AGENT_THREAD_CALL.matcher(line).matches()).toList(),
        contacted);
  }

  private static String port(String line) {
    var address = ADDRESS.matcher(line);
    return address.find() ? address.group(1) : "";
  }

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
