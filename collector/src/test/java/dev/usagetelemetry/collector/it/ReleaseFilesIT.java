package dev.usagetelemetry.collector.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import dev.usagetelemetry.collector.it.RunningCollector.Result;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Gives the jar files of releases at and past their limits, with a small heap. */
@Tag("full")
class ReleaseFilesIT {

  private static final int HEAP_MIB = 128;
  private static final int BYTES = 16 << 20;
  private static final int RELEASES = 100_000;

  @TempDir Path folder;

  static Stream<Arguments> bad() {
    return Stream.of(
        bad("bytes", () -> " ".repeat(BYTES + 1), "is larger than 16 MiB"),
        bad("lines", () -> "\n".repeat(BYTES), "more than 100,000 lines"),
        bad(
            "versions",
            () -> ("kafka" + " 4.4.0".repeat(1000) + "\n").repeat(2000),
            "100,000 releases"),
        bad("objects", () -> "[" + "{},".repeat(BYTES / 3 - 2) + "{}]", "100,000 releases"),
        bad("levels", () -> "[".repeat(BYTES), "nested too deeply"),
        bad(
            "a long value",
            () -> "[{\"cycle\":\"" + "8".repeat(BYTES - 20) + "\"}]",
            "too long a value"),
        bad(
            "other JSON",
            () -> "{\"a\":[" + "[],".repeat(BYTES / 3 - 9) + "1]}",
            "without releases"));
  }

  private static Arguments bad(String name, Supplier<String> text, String cause) {
    return argumentSet(name, text, cause);
  }

  @ParameterizedTest
  @MethodSource("bad")
  void aFilePastALimitGetsOneLine(Supplier<String> text, String cause) throws Exception {
    var result = publish(text.get());
    assertThat(result.said().lines()).singleElement().asString().contains("tomcat.json", cause);
    assertThat(result.status()).isEqualTo(1);
  }

  static Stream<Supplier<String>> largest() {
    var link = "x".repeat(110);
    return Stream.of(
        () -> releases("tomcat 8.5.1.%d 2024-03-25 2024-03-31"::formatted, "\n"),
        () ->
            "["
                + releases(
                    at -> "{\"cycle\":\"8.%d\",\"eol\":true,\"link\":\"%s\"}".formatted(at, link),
                    ",")
                + "]");
  }

  private static String releases(IntFunction<String> release, String between) {
    return IntStream.range(0, RELEASES).mapToObj(release).collect(Collectors.joining(between));
  }

  @ParameterizedTest
  @MethodSource("largest")
  void aFileAtTheLimitsIsRead(Supplier<String> text) throws Exception {
    var result = publish(text.get());
    assertThat(result.status()).as(result.said()).isZero();
    assertThat(result.said()).doesNotContain("tomcat.json");
  }

  private Result publish(String releases) throws Exception {
    return RunningCollector.attemptWithin(
        HEAP_MIB,
        "publish",
        "--data=" + Files.createDirectories(folder.resolve("data")),
        "--to=" + folder.resolve("page"),
        "--versions=" + Files.writeString(folder.resolve("tomcat.json"), releases));
  }
}
