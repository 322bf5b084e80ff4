package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.Resource;
import dev.usagetelemetry.it.endpoint.QuickSettings;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.process.AgentTool;
import dev.usagetelemetry.it.process.JavaCommand;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.assertj.core.api.SoftAssertions;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Programs that count their own calls, made by the real compilers. The comments of each program
 * name hooks: the agent's count equals the program's, or {@code check} fails with advice and the
 * agent sends nothing.
 */
class CompilersIT {

  private static final Pattern ROW =
      Pattern.compile("// (?:counts|refuses) (\\w+): (.*?)(?: -> (.*))?$", Pattern.MULTILINE);

  /**
   * @param key of the program's own count
   * @param advice a part of what {@code check} says; empty if the hook counts
   */
  private record Row(String name, String key, String hook, String advice) {}

  @TempDir Path directory;

  @ParameterizedTest(name = "{1} {2}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Main.java   | | com.sun.tools.javac.Main --release 8
          Main.java   | | com.sun.tools.javac.Main --release 17
          Main.java   | org.eclipse.jdt:ecj:3.42.0 | org.eclipse.jdt.internal.compiler.batch.Main -8 -nowarn
          Main.kt     | org.jetbrains.kotlin:kotlin-compiler-embeddable:2.3.20 | org.jetbrains.kotlin.cli.jvm.K2JVMCompiler -no-stdlib -no-reflect
          Main.scala  | org.scala-lang:scala-compiler:2.13.16 | scala.tools.nsc.Main
          Main.scala  | org.scala-lang:scala3-compiler_3:3.3.6 | dotty.tools.dotc.Main
          Main.groovy | org.apache.groovy:groovy:5.0.7 | org.codehaus.groovy.tools.FileSystemCompiler
          """)
  void each_call_in_the_source_counts_once_or_check_fails(
      String source, @Nullable String artifact, String compiler) throws Exception {
    var classPath = compile(source, artifact, compiler);
    var rows = rows(source);
    var profile = Files.writeString(directory.resolve("calls.json"), profile(rows));
    var check = AgentTool.in(directory).run("check", profile.toString(), "--classpath", classPath);
    var main = source.endsWith(".kt") ? "demo.MainKt" : "demo.Main";

    try (var receiver = new Receiver();
        var program =
            new JavaCommand(directory)
                .agent(QuickSettings.reportingTo(receiver) + ",profiles=" + profile)
                .main(classPath, main)
                .start()) {
      program.awaitOnConsole("collects usage data about Calls");
      var message = receiver.awaitAny();
      var softly = new SoftAssertions();
      for (var row : rows) {
        var errors =
            check
                .out()
                .lines()
                .filter(line -> line.matches(".* error +capture." + row.name() + ":.*"));
        var sent = message.path("calls").path(row.name());
        if (row.advice().isEmpty()) {
          softly.assertThat(errors).as(row.hook()).isEmpty();
          softly.assertThat(program.out().lines()).as(row.hook()).contains(row.key() + "=" + sent);
        } else {
          softly.assertThat(errors).as(row.hook()).anyMatch(line -> line.contains(row.advice()));
          softly.assertThat(sent.isMissingNode()).as("%s sent %s", row.hook(), sent).isTrue();
        }
      }
      softly.assertAll();
    }
    assertThat(rows).hasSizeGreaterThan(8);
    assertThat(check.exit()).isEqualTo(1);
  }

  @Test
  void check_refuses_a_kotlin_duration_which_only_looks_like_a_number() throws Exception {
    var classPath =
        compile(
            "Times.kt",
            "org.jetbrains.kotlin:kotlin-compiler-embeddable:2.3.20",
            "org.jetbrains.kotlin.cli.jvm.K2JVMCompiler -no-stdlib -no-reflect");
    var profile =
        """
        { "id": "times", "product": "Times",
          "capture": { "times": { "on": "construction of demo.Times(..)", "means": "started" } },
          "message": { "times": {
            "open": { "number": "times.timeout", "about": "A" },
            "hidden": { "number": "times.linger", "about": "A" },
            "compared": { "flag": "times.pause = 0", "about": "A" },
            "global": { "number": "static(demo.TimesKt).grace", "about": "A" },
            "plain": { "number": "times.bytes + times.millis", "about": "A" } } } }
        """;
    var file = Files.writeString(directory.resolve("times.json"), profile);

    var check = AgentTool.in(directory).run("check", file.toString(), "--classpath", classPath);

    assertThat(check.out().lines().filter(line -> line.contains(" error ")))
        .allMatch(line -> line.contains("kotlin.time.Duration"))
        .map(line -> line.replaceFirst(".*message.times.(\\w+).*", "$1"))
        .containsExactlyInAnyOrder("open", "hidden", "compared", "global");
  }

  /** Returns the class path of the program. */
  private String compile(String source, @Nullable String artifact, String compiler)
      throws IOException {
    var classes = Files.createDirectory(directory.resolve("classes")).toString();
    var jars = new ArrayList<>(List.of(classes));
    if (artifact != null) {
      try (var files = Files.list(Artifacts.folder(artifact.split(":", -1)[1], artifact))) {
        files.map(Path::toString).sorted().forEach(jars::add);
      }
    }
    var libraries =
        jars.stream().filter(jar -> !jar.matches(".*(compiler|ecj)[^/]*\\.jar")).toList();
    var classPath = String.join(File.pathSeparator, libraries);
    new JavaCommand(directory)
        .program(
            Built.jdk().resolve("bin/javac"), "--release", "8", "-d", classes, copy("Calls.java"))
        .succeed();
    new JavaCommand(directory)
        .mainLine(String.join(File.pathSeparator, jars), compiler)
        .argument("-cp", classPath, "-d", classes, copy(source))
        .waitingUpTo(Duration.ofMinutes(5))
        .succeed();
    return classPath;
  }

  private String copy(String source) throws IOException {
    return Files.copy(Resource.file("/compilers/" + source), directory.resolve(source)).toString();
  }

  private List<Row> rows(String source) throws IOException {
    var rows = new ArrayList<Row>();
    for (var row = ROW.matcher(Files.readString(directory.resolve(source))); row.find(); ) {
      var advice = row.group(3) == null ? "" : row.group(3);
      rows.add(new Row("row" + rows.size(), row.group(1), row.group(2), advice));
    }
    return rows;
  }

  private static String profile(List<Row> rows) {
    return """
    { "id": "calls", "product": "Calls",
      "capture": { "server": { "on": "exit of demo.Calls.started()", "means": "started" }, %s },
      "message": { "calls": { %s } } }
    """
        .formatted(
            each(rows, "\"%s\": { \"on\": \"%s\", \"keep\": \"count\" }"),
            each(rows, "\"%1$s\": { \"count\": \"%1$s\" }"));
  }

  private static String each(List<Row> rows, String member) {
    return rows.stream()
        .map(row -> member.formatted(row.name(), row.hook()))
        .collect(Collectors.joining(",\n"));
  }
}
