package dev.usagetelemetry.cli.document;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.cli.CommandRun;
import dev.usagetelemetry.cli.Documents;
import dev.usagetelemetry.cli.NamedProfile;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BinaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a copy of the command line in which every description of a type or a field is reworded. */
class RewordingTest {

  @TempDir Path folder;

  /** Prints the dictionary of a profile in a format. */
  public static final class Printer implements BinaryOperator<String> {
    @Override
    public String apply(String profile, String format) {
      var run = CommandRun.of("dictionary", profile, "--format", format);
      assertThat(run.exit()).isZero();
      return run.out();
    }
  }

  @Test
  void rewording_changes_the_documents_but_no_constraint_and_no_name() throws Exception {
    var documents = Files.createDirectories(folder.resolve("documents"));
    Files.writeString(
        documents.resolve("types.json"),
        Documents.read("types.json").replace(": \"", ": \"Type: "));
    Files.writeString(
        documents.resolve("common-fields.json"), reworded(Documents.read("common-fields.json")));
    var profile =
        Files.writeString(folder.resolve("kafka.json"), reworded(NamedProfile.of("kafka").text()))
            .toString();
    var original = new Printer();

    try (var loader = copyWithResourcesIn(folder)) {
      @SuppressWarnings("unchecked")
      var copy =
          (BinaryOperator<String>)
              loader.loadClass(Printer.class.getName()).getConstructor().newInstance();

      assertThat(copy.apply(profile, "markdown"))
          .contains("Type: count", "Type: one of", "Reworded: Processors", "Reworded: Version");
      assertThat(copy.apply(profile, "fields")).isEqualTo(original.apply("kafka", "fields"));
      assertThat(copy.apply(profile, "json-schema").replace("Reworded: ", ""))
          .isEqualTo(original.apply("kafka", "json-schema"));
    }
  }

  private static String reworded(String json) {
    return json.replaceAll("\"(about|why)\": \"", "$0Reworded: ");
  }

  private static URLClassLoader copyWithResourcesIn(Path first) throws Exception {
    var places = new ArrayList<>(List.of(first.toUri().toURL()));
    for (var place : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      places.add(Path.of(place).toUri().toURL());
    }
    return new URLClassLoader(places.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
  }
}
