package dev.usagetelemetry.recognize;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Set;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.dynamic.DynamicType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ModuleClassFilesTest {

  private static final String FEATURE = "com.example.reports.export.Pdf";

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({
    "com.example.reports.export.Csv, true",
    "com.example.reports.Module, true",
    "com.example.reports.api.Report, true",
    "org.example.Hooked, true",
    "com.example.billing.Invoice, false"
  })
  void looks_into_the_module_of_a_loaded_class_near_the_feature(String loaded, boolean isFound)
      throws Exception {
    var jar = type(loaded).toJar(directory.resolve("module.jar").toFile());
    type(FEATURE).inject(jar);
    try (var module = new Undeployed(jar.toURI().toURL())) {
      var classes = new Class<?>[] {String.class, module.loadClass(loaded)};
      var files = new ModuleClassFiles(() -> classes, Set.of("org.example.Hooked"));
      assertThat(files.find(FEATURE) != null).isEqualTo(isFound);
      assertThat(files.find(FEATURE + "OfAnotherVersion")).isNull();
    }
  }

  @Test
  void finds_it_in_a_folder() throws IOException, ClassNotFoundException {
    type(FEATURE).saveIn(directory.toFile());
    type(FEATURE + "Page").saveIn(directory.toFile());
    try (var module = new Undeployed(directory.toUri().toURL())) {
      var classes = new Class<?>[] {module.loadClass(FEATURE + "Page")};
      assertThat(new ModuleClassFiles(() -> classes, Set.of()).find(FEATURE))
          .isEqualTo(type(FEATURE).getBytes());
    }
  }

  private static DynamicType type(String name) {
    return new ByteBuddy().subclass(Object.class).name(name).make();
  }

  /** Tomcat's loader logs a stack trace when it is asked after its application has stopped. */
  private static final class Undeployed extends URLClassLoader {
    Undeployed(URL place) {
      super(new URL[] {place}, null);
    }

    @Override
    public InputStream getResourceAsStream(String name) {
      throw new AssertionError("asked for " + name);
    }
  }
}
