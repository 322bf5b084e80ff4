package dev.usagetelemetry.profile;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that docs/profile-reference.md teaches the whole language that the parser reads. */
class ExpressionDocsTest {

  private static final Path PAGE = Path.of("../../docs/profile-reference.md");
  private static final Pattern TABLE =
      Pattern.compile("<!-- expressions -->(.*?)<!-- end -->", Pattern.DOTALL);
  private static final Pattern CODE = Pattern.compile("`([^`]+)`");

  private static final Set<String> NAMES =
      Set.of("server", "cluster", "queues", "nodes", "lists", "settings", "a", "b");

  /** The first column of its tables. */
  static List<String> expressions() throws IOException {
    var expressions = new ArrayList<String>();
    var tables = TABLE.matcher(Files.readString(PAGE));
    while (tables.find()) {
      for (var row : tables.group(1).lines().filter(line -> line.startsWith("| `")).toList()) {
        var examples = CODE.matcher(row.substring(0, row.indexOf(" | ")));
        while (examples.find()) {
          expressions.add(examples.group(1));
        }
      }
    }
    return expressions;
  }

  @ParameterizedTest
  @MethodSource("expressions")
  void parses_each_documented_expression(String expression) throws Exception {
    assertThat(ExprText.of(ExprParser.parse(expression, NAMES))).isNotEmpty();
  }

  @Test
  void documents_every_function_and_keyword() throws Exception {
    var examples = String.join("\n", expressions());
    assertThat(FunctionReader.FUNCTIONS).allMatch(function -> examples.contains(function + "("));
    assertThat(ExprParser.WORDS)
        .filteredOn(word -> !word.equals("false"))
        .allMatch(word -> Pattern.compile("\\b" + word + "\\b").matcher(examples).find());
  }
}
