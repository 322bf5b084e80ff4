package dev.usagetelemetry.lowering;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usagetelemetry.java8.AsWritten;
import java.nio.ByteBuffer;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** The JVM holds a class file of Java 8 to the rules of Java 8. {@code OldJavaIT} has real ones. */
@TestInstance(Lifecycle.PER_CLASS)
class LoweringTest {

  private Map<String, byte[]> lowered;

  static final class TooNew {
    Object address() {
      return java.net.UnixDomainSocketAddress.of("a");
    }

    Function<String, String> unindent() {
      return String::stripIndent;
    }
  }

  interface Choice {
    record Yes() {}

    record No() {}
  }

  public static final class Chooser {
    private Chooser() {}

    public static Object choose() {
      var choice = Boolean.parseBoolean("true") ? new Choice.Yes() : new Choice.No();
      return List.of(choice).get(0);
    }
  }

  @BeforeAll
  void lower() throws Exception {
    lowered = Lowering.lower(withBackports(Samples.class));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "records",
        "branches",
        "nestmates",
        "concatenation",
        "collections",
        "refusals",
        "streams",
        "texts",
        "bytes",
        "jvm",
        "handles"
      })
  void lowered_code_gives_the_same_results(String sample) throws Exception {
    assertThat(call(lowered, Samples.class, sample))
        .hasToString(Samples.class.getMethod(sample).invoke(null).toString());
  }

  @Test
  void a_test_that_is_not_lowered_can_choose_between_two_lowered_records() throws Exception {
    var classes = new HashMap<>(Lowering.lower(withBackports(Choice.class)));
    var caller = classFiles(Chooser.class, Chooser.class.getName()).get(0);
    var name = Type.getInternalName(Chooser.class);

    classes.put(name, caller);
    assertThatThrownBy(() -> call(classes, Chooser.class, "choose"))
        .isInstanceOf(VerifyError.class);

    classes.put(name, Callers.adapted(caller));
    assertThat(call(classes, Chooser.class, "choose")).hasToString("Yes[]");
  }

  @Test
  void every_class_file_is_one_of_java_8() {
    assertThat(lowered.values())
        .allMatch(file -> ByteBuffer.wrap(file).getShort(6) == Opcodes.V1_8);
  }

  @Test
  void the_order_of_the_files_does_not_change_the_bytes() throws Exception {
    var files = withBackports(Samples.class);
    Collections.reverse(files);

    assertThat(Lowering.lower(files))
        .hasSameSizeAs(lowered)
        .allSatisfy((name, file) -> assertThat(file).isEqualTo(lowered.get(name)));
  }

  @Test
  void names_each_place_that_uses_what_java_8_lacks() {
    assertThatThrownBy(() -> Lowering.lower(withBackports(TooNew.class)))
        .hasMessageFindingMatch(
            "LoweringTest.java:\\d+: java.net.UnixDomainSocketAddress.of\\(String\\)")
        .hasMessageFindingMatch("LoweringTest.java:\\d+: java.lang.String.stripIndent\\(\\)");
  }

  /** Calls a static method among these classes, which cannot see a package that Java 12 added. */
  private static Object call(Map<String, byte[]> classes, Class<?> type, String method)
      throws ReflectiveOperationException {
    var loader =
        new ClassLoader(ClassLoader.getPlatformClassLoader()) {
          @Override
          protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (name.startsWith("java.lang.constant.")) {
              throw new ClassNotFoundException(name);
            }
            return super.loadClass(name, resolve);
          }

          @Override
          protected Class<?> findClass(String name) throws ClassNotFoundException {
            var file = classes.get(name.replace('.', '/'));
            return file == null ? super.findClass(name) : defineClass(name, file, 0, file.length);
          }
        };
    return loader.loadClass(type.getName()).getMethod(method).invoke(null);
  }

  private static List<byte[]> withBackports(Class<?> type) throws Exception {
    var files = classFiles(AsWritten.class, AsWritten.class.getPackageName() + ".");
    files.addAll(classFiles(type, type.getName()));
    return files;
  }

  /** From the folder or the jar of a class. */
  private static List<byte[]> classFiles(Class<?> near, String beginning) throws Exception {
    var place = Path.of(near.getProtectionDomain().getCodeSource().getLocation().toURI());
    var found = new ArrayList<byte[]>();
    try (var jar = Files.isDirectory(place) ? null : FileSystems.newFileSystem(place);
        var files = Files.walk(jar == null ? place : jar.getPath("/"))) {
      for (var file : files.filter(Files::isRegularFile).toList()) {
        if (file.toString().replaceAll("[/\\\\]", ".").contains(beginning)) {
          found.add(Files.readAllBytes(file));
        }
      }
    }
    return found;
  }
}
