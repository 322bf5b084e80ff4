package dev.usagetelemetry.classpath;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.Jars;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClassFileSearchTest {

  private final ClassFileSearch search = new ClassFileSearch(List.of("org.frame.Work"));

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    "org/frame/Work.class, true",
    "WEB-INF/classes/org/frame/Work.class, true",
    "lib/renamed.jar!org/frame/Work.class, true",
    "shop.war!WEB-INF/lib/frame.jar!org/frame/Work.class, true",
    "too.jar!deep.jar!to.jar!know/Other.class, true",
    "org/frame/Other.class, false",
    "shop.war!WEB-INF/lib/frame.jar!org/frame/Other.class, false"
  })
  void searches_the_jars_of_the_class_path_and_the_archives_in_them(String place, boolean expected)
      throws IOException {
    var text = Files.writeString(folder.resolve("notes.txt"), "no jar");
    var classPath =
        String.join(File.pathSeparator, "", "missing.jar", text.toString(), jar(place).toString());
    assertThat(search.mayFind(classPath, List.of())).isEqualTo(expected);
  }

  @Test
  void asks_a_loader_for_the_file_and_not_for_the_class() throws IOException {
    try (var loader = new URLClassLoader(new URL[] {folder.toUri().toURL()}, null)) {
      assertThat(search.mayFind("", List.of(loader))).isFalse();
      var file = Files.createDirectories(folder.resolve("org/frame")).resolve("Work.class");
      Files.writeString(file, "no loader could define this");
      assertThat(search.mayFind("", List.of(loader))).isTrue();
    }
  }

  /** Writes a jar with one entry. Each {@code !} in its name leads into a nested archive. */
  private Path jar(String place) throws IOException {
    var parts = place.split("!", 2);
    var content = parts.length == 1 ? new byte[1] : Files.readAllBytes(jar(parts[1]));
    return Jars.write(Files.createTempFile(folder, "", ".jar"), Map.of(parts[0], content));
  }
}
