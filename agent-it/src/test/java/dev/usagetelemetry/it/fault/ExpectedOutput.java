package dev.usagetelemetry.it.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.assertion.OurLines;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The lines and messages that a test expects on a host's standard error and at the endpoint.
 * Immutable.
 */
final class ExpectedOutput {

  static final String NOT_KEPT = "Usage telemetry: (not recorded|left out).*";

  static final String LEFT_OUT = "Usage telemetry: left out because they could not be read: ";

  private static final String OFF = "Usage telemetry stays off: ";

  private enum Kind {
    /** The agent discloses, and messages arrive. */
    SENDS,
    /** It discloses and shows messages, and none arrives. */
    SHOWS,
    /** It prints one line, and nothing else. */
    OFF,
    /** It prints nothing at all. */
    SILENT,
    /** It discloses and shows messages, and says that none could be sent. */
    FAILS,
    /** It discloses, and there is no report yet. */
    DISCLOSES,
    /** The JVM decides the outcome, as it does for every agent. */
    WHAT_THE_JVM_LETS,
    /** It stays off and prints one line, or it sends and prints at most one line. */
    TOLERATES,
    /** No message arrives, whatever it prints. */
    SENDS_NOTHING
  }

  private static final String LATE = "\\w+ \\(took too long\\)";

  private static final Pattern LEFT_OUT_LATE =
      Pattern.compile(Pattern.quote(LEFT_OUT) + LATE + "(, " + LATE + ")*");

  private static final Pattern OUR_TRACE =
      Pattern.compile("\\sat (dev\\.usagetelemetry|net\\.bytebuddy|tools\\.jackson)\\.");

  private final Kind kind;
  private final List<String> lines;

  /** Whether the agent may leave out sections that took too long to read, and say so. */
  private final boolean mayLeaveOut;

  private ExpectedOutput(Kind kind, List<String> lines) {
    this(kind, lines, false);
  }

  private ExpectedOutput(Kind kind, List<String> lines, boolean mayLeaveOut) {
    this.kind = kind;
    this.lines = lines;
    this.mayLeaveOut = mayLeaveOut;
  }

  static ExpectedOutput sends() {
    return new ExpectedOutput(Kind.SENDS, List.of());
  }

  static ExpectedOutput showsWithoutSending() {
    return new ExpectedOutput(Kind.SHOWS, List.of());
  }

  static ExpectedOutput staysOff(String why) {
    return new ExpectedOutput(Kind.OFF, List.of(Pattern.quote(OFF) + ".*" + why + ".*"));
  }

  static ExpectedOutput silent() {
    return new ExpectedOutput(Kind.SILENT, List.of());
  }

  static ExpectedOutput sendsNothing() {
    return new ExpectedOutput(Kind.SENDS_NOTHING, List.of());
  }

  static ExpectedOutput fails(String reason) {
    return new ExpectedOutput(Kind.FAILS, List.of(NetFault.FAILED + reason));
  }

  static ExpectedOutput discloses() {
    return new ExpectedOutput(Kind.DISCLOSES, List.of());
  }

  static ExpectedOutput dependsOnTheJvm() {
    return new ExpectedOutput(Kind.WHAT_THE_JVM_LETS, List.of());
  }

  static ExpectedOutput sendsOrStaysOff() {
    return sendsOrStaysOff(".*");
  }

  /**
   * Expects that the agent sends, or stays off with a line.
   *
   * @param why the rest of that line, a regular expression
   */
  static ExpectedOutput sendsOrStaysOff(String why) {
    return new ExpectedOutput(Kind.TOLERATES, List.of(Pattern.quote(OFF) + why + "|" + NOT_KEPT));
  }

  /**
   * Expects one more line.
   *
   * @param line a regular expression that matches the whole line
   */
  ExpectedOutput saying(String line) {
    var more = new ArrayList<>(lines);
    more.add(line);
    return new ExpectedOutput(kind, List.copyOf(more), mayLeaveOut);
  }

  /**
   * Allows that sections are left out because they took too long: the host stood still or was slow.
   */
  ExpectedOutput mayLeaveOut() {
    return new ExpectedOutput(kind, lines, true);
  }

  boolean isShown() {
    return kind == Kind.SHOWS || kind == Kind.FAILS;
  }

  /** Whether standard error has a message and all expected lines. */
  boolean isSaidIn(String err) {
    return messages(err) > 0 && complaints(err).size() >= lines.size();
  }

  /** The number of messages that are shown. */
  static long messages(String err) {
    return OurLines.in(err).stream().filter(each -> each.endsWith("\n}")).count();
  }

  /** Whether the outcome is clear by now: there is a message, or a line from the agent. */
  boolean isClear(String err, int sent) {
    return kind != Kind.TOLERATES || sent > 0 || !complaints(err).isEmpty();
  }

  boolean isSent() {
    return kind == Kind.SENDS;
  }

  /**
   * Checks that the output is as expected, and that there is no more.
   *
   * @param err standard error
   * @param sent messages that have arrived
   * @return what was seen, in a few words
   */
  String check(String err, int sent) {
    assertThat(OUR_TRACE.matcher(err).find()).as("a stack trace from the agent: " + err).isFalse();
    if (kind == Kind.WHAT_THE_JVM_LETS) {
      return "messages: " + sent;
    }
    if (kind == Kind.TOLERATES) {
      assertThat(complaints(err))
          .as(err)
          .hasSizeBetween(sent == 0 ? 1 : 0, 1)
          .allMatch(line -> line.matches(lines.get(0)));
      return sent == 0 ? "off: " + complaints(err) : "sends; " + complaints(err);
    }
    if (isSent()) {
      assertThat(sent).as("messages sent; " + err).isPositive();
    } else {
      assertThat(sent).as("messages sent; " + err).isZero();
    }
    if (kind == Kind.SENDS_NOTHING) {
      return "nothing sent";
    }
    var shows = isSent() || isShown();
    assertThat(OurLines.disclosures(err))
        .as("disclosures: " + err)
        .isEqualTo(shows || kind == Kind.DISCLOSES ? 1 : 0);
    assertThat(messages(err) > 0).as("messages shown: " + err).isEqualTo(shows);
    var complaints = complaints(err);
    assertThat(complaints).as(err).hasSameSizeAs(lines);
    for (var line : lines) {
      assertThat(complaints).as(err).anyMatch(each -> each.matches(line));
    }
    return complaints.isEmpty() ? "nothing unusual" : "the agent said: " + complaints;
  }

  private List<String> complaints(String err) {
    return OurLines.complaints(err).stream()
        .filter(line -> !mayLeaveOut || !LEFT_OUT_LATE.matcher(line).matches())
        .distinct()
        .toList();
  }
}
