package dev.usagetelemetry.cli.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.cli.CommandRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

class HookableMethodsTest {

  private static final String HEADING = "Methods to hook with \"entry of\":";
  private static final String OWN_CLASSES = "target/test-classes";

  /** Fewer than the most hooks that a profile may have. */
  private static final int HOOKS_PER_PROFILE = 150;

  interface Door {
    void open();
  }

  abstract static class Building implements Door {
    void lock() {}

    private void grind() {}

    void heat() {
      grind();
    }

    abstract void paint();
  }

  abstract static class Mill extends Building implements Supplier<String> {
    static final long BUILT = System.nanoTime();

    static void build(Map.Entry<String, String>[] plans, int[][] floors) {}

    @Override
    public String get() {
      Runnable lambda = () -> grind();
      lambda.run();
      return "flour";
    }

    private void grind() {}

    void grind(long grams, String... grains) {}

    @Override
    void lock() {}

    native void turn();
  }

  @Test
  void members_ends_with_each_written_method_that_has_a_body_and_the_nearest_class_comes_first() {
    assertThat(hookable(Mill.class, OWN_CLASSES))
        .containsExactly(
            Mill.class.getName() + ".build(java.util.Map$Entry[], int[][])",
            Mill.class.getName() + ".get()",
            Mill.class.getName() + ".grind()",
            Mill.class.getName() + ".grind(long, java.lang.String[])",
            Mill.class.getName() + ".lock()",
            Building.class.getName() + ".grind()",
            Building.class.getName() + ".heat()",
            Building.class.getName() + ".lock()");
  }

  @Test
  void members_says_so_if_no_method_can_be_hooked() {
    var members = CommandRun.of("members", Door.class.getName(), "--classpath", OWN_CLASSES);

    assertThat(members.out()).endsWith(HEADING + " none\n");
  }

  @Test
  void the_members_of_an_expression_have_no_list_of_hooks(@TempDir Path folder) throws Exception {
    var profile = profileThatCounts(List.of(), Mill.class, folder);

    var members =
        CommandRun.of("members", "server", "--profile", profile, "--classpath", OWN_CLASSES);

    assertThat(members.out()).contains(".BUILT").doesNotContain("hook");
  }

  @ParameterizedTest
  @ValueSource(classes = {CommandLine.class, JsonMapper.class, ObjectNode.class})
  void check_accepts_each_line_after_entry_of(Class<?> type, @TempDir Path folder)
      throws Exception {
    var jar = Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    var methods = hookable(type, jar);
    assertThat(methods).hasSizeGreaterThan(100).doesNotHaveDuplicates();

    for (var from = 0; from < methods.size(); from += HOOKS_PER_PROFILE) {
      var some = methods.subList(from, Math.min(from + HOOKS_PER_PROFILE, methods.size()));

      var check = CommandRun.of("check", profileThatCounts(some, type, folder), "--classpath", jar);

      assertThat(check.out()).startsWith("0 findings; checked " + (some.size() + 1) + " hooks");
      assertThat(check.exit()).isZero();
    }
  }

  private static List<String> hookable(Class<?> type, Object classPath) {
    var members = CommandRun.of("members", type.getName(), "--classpath", classPath);
    assertThat(members.exit()).as(members.err()).isZero();
    return members
        .out()
        .lines()
        .dropWhile(line -> !line.equals(HEADING))
        .skip(1)
        .map(String::strip)
        .toList();
  }

  /** Gives each method its own capture, since a list of places may have one that does not exist. */
  private static Path profileThatCounts(List<String> methods, Class<?> server, Path folder)
      throws Exception {
    var captures = new StringJoiner(",\n");
    captures.add(
        "\"server\": { \"on\": \"construction of %s(..)\", \"means\": \"started\" }"
            .formatted(server.getName()));
    for (var i = 0; i < methods.size(); i++) {
      captures.add(
          "\"calls%s\": { \"on\": \"entry of %s\", \"keep\": \"count\" }"
              .formatted(i, methods.get(i)));
    }
    return Files.writeString(
        folder.resolve("pasted.json"),
        "{ \"id\": \"pasted\", \"product\": \"Pasted\", \"capture\": { %s }, \"message\": {} }"
            .formatted(captures));
  }
}
