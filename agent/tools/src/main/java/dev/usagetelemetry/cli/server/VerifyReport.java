package dev.usagetelemetry.cli.server;

import dev.usagetelemetry.cli.OwnJar;
import dev.usagetelemetry.ledger.Entry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.json.JsonMapper;

final class VerifyReport {

  /**
   * The result of one check. The constants' names appear in the output of {@code verify --json}.
   */
  private enum CheckResult {
    SEEN("ok       "),
    NOT_SO("FAILED   "),
    NOT_SEEN("skipped  ");

    private final String word;

    CheckResult(String word) {
      this.word = word;
    }
  }

  private record Point(CheckResult verdict, String what) {}

  private final Instant time = Instant.now().truncatedTo(ChronoUnit.SECONDS);
  private final List<Point> points = new ArrayList<>();

  void addCheck(boolean holds, String what) {
    points.add(new Point(holds ? CheckResult.SEEN : CheckResult.NOT_SO, what));
  }

  void addSkipped(String what) {
    points.add(new Point(CheckResult.NOT_SEEN, what));
  }

  boolean hasFailures() {
    return points.stream().anyMatch(point -> point.verdict() == CheckResult.NOT_SO);
  }

  /**
   * Returns the report as text. Its last line is the SHA-256 of all lines before it.
   *
   * @param output the folder with the server's output
   */
  String text(List<String> command, Path output) throws IOException {
    var text = new StringBuilder();
    text.append("Verified ").append(time).append('\n');
    text.append("Agent    SHA-256 ").append(hashOf(OwnJar.path())).append('\n');
    text.append("Command  ").append(String.join(" ", command)).append('\n');
    text.append("Output   ").append(output).append("\n\n");
    for (var point : points) {
      text.append(point.verdict().word).append(point.what()).append('\n');
    }
    var seen = points.stream().filter(point -> point.verdict() == CheckResult.SEEN).count();
    var rest = seen < points.size() && !hasFailures() ? " None failed; the rest was skipped." : "";
    text.append("\n%s of %s checks passed.%s%n".formatted(seen, points.size(), rest));
    return text + "Report   SHA-256 " + Entry.hash(text.toString());
  }

  String json(Path output) throws IOException {
    var report = JsonMapper.shared().createObjectNode();
    report.put("time", time.toString());
    report.put("agent", hashOf(OwnJar.path()));
    report.put("output", output.toString());
    var list = report.putArray("points");
    for (var point : points) {
      list.addObject().put("verdict", point.verdict().name()).put("what", point.what());
    }
    return report.toPrettyString();
  }

  private static String hashOf(Path jar) throws IOException {
    return Entry.hash(Files.readAllBytes(jar));
  }
}
