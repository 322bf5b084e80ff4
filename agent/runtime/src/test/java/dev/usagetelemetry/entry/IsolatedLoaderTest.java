package dev.usagetelemetry.entry;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usagetelemetry.CopyingLoader;
import dev.usagetelemetry.Jars;
import dev.usagetelemetry.build.PackWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.AllPermission;
import java.security.CodeSource;
import java.security.cert.Certificate;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class IsolatedLoaderTest {

  /** Is in the jar as class data, and on the test's class path as a class. */
  public static final class Hidden implements Supplier<String> {
    @Override
    public String get() {
      return "from behind";
    }
  }

  private static final String NAME = Hidden.class.getName();
  private static final String FILE = NAME.replace('.', '/');

  private final Path jar;
  private final IsolatedLoader loader;

  IsolatedLoaderTest(@TempDir Path folder) throws IOException {
    jar = folder.resolve("an agent.jar"); // with a space, as on many desktops
    Jars.write(
        jar,
        Map.ofEntries(
            pack(FILE + ".classdata", CopyingLoader.classFile(Hidden.class)),
            pack("profiles/ours.json", "packed".getBytes(UTF_8)),
            pack("other/theirs.json", "packed".getBytes(UTF_8)),
            Map.entry("agent/other/theirs.json", "a vendor's".getBytes(UTF_8)),
            Map.entry("agent/profiles.index", "inside".getBytes(UTF_8)),
            Map.entry("visible/Plain.class", CopyingLoader.classFile(Hidden.class))));
    loader = new IsolatedLoader(new CodeSource(jar.toUri().toURL(), (Certificate[]) null));
  }

  @Test
  void defines_its_own_class_from_class_data() throws Exception {
    var type = loader.loadClass(NAME);
    assertThat(type.getClassLoader()).isSameAs(loader);
    assertThat(type).isNotSameAs(Hidden.class);
    assertThat(loader.loadClass(NAME)).isSameAs(type);
    assertThat(((Supplier<?>) type.getConstructor().newInstance()).get()).isEqualTo("from behind");
  }

  @Test
  void gives_its_classes_all_permissions() throws Exception {
    var domain = loader.loadClass(NAME).getProtectionDomain();
    assertThat(domain.getPermissions().implies(new AllPermission())).isTrue();
  }

  /** The platform loader delegates the packages of named modules to the host's own loader. */
  @Test
  void has_no_parent_and_does_not_see_the_hosts_class_path() throws Exception {
    assertThat(loader.getParent()).isNull();
    for (var name : List.of(Test.class.getName(), "visible.Plain", "org.slf4j.LoggerFactory")) {
      assertThatThrownBy(() -> loader.loadClass(name)).isInstanceOf(ClassNotFoundException.class);
    }
    assertThat(loader.loadClass("java.sql.Driver")).isSameAs(java.sql.Driver.class);
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "an open file is locked")
  void the_jar_may_be_replaced_while_it_is_open() throws Exception {
    assertThat(loader.getResourceAsStream("profiles.index")).asString(UTF_8).isEqualTo("inside");
    Files.delete(jar);
    Files.writeString(jar, "another jar");

    assertThat(loader.loadClass(NAME).getClassLoader()).isSameAs(loader);
    assertThat(loader.getResourceAsStream("profiles.index")).asString(UTF_8).isEqualTo("inside");
  }

  @Test
  void reports_an_overwritten_jar_once() throws Exception {
    assertThat(loader.getResourceAsStream("profiles.index")).asString(UTF_8).isEqualTo("inside");
    Files.write(jar, new byte[10_000]);

    var output = new ByteArrayOutputStream();
    var err = System.err;
    System.setErr(new PrintStream(output, true, UTF_8));
    try {
      for (var attempt = 0; attempt < 2; attempt++) {
        assertThatThrownBy(() -> loader.loadClass(NAME)).isInstanceOf(ClassNotFoundException.class);
      }
    } finally {
      System.setErr(err);
    }
    assertThat(output.toString(UTF_8).lines())
        .containsExactly(
            "Usage telemetry: the agent's jar was overwritten while this JVM used it. Restart the"
                + " server.");
  }

  @Test
  void prefers_a_vendors_resource_to_a_packed_one() throws Exception {
    assertThat(loader.getResourceAsStream("profiles/ours.json"))
        .asString(UTF_8)
        .isEqualTo("packed");
    assertThat(loader.getResourceAsStream("other/theirs.json"))
        .asString(UTF_8)
        .isEqualTo("a vendor's");
    assertThat(loader.getResourceAsStream("profiles/no.json")).isNull();
  }

  private static Map.Entry<String, byte[]> pack(String name, byte[] bytes) throws IOException {
    var end = Pack.endOfFolder(name);
    return Map.entry(
        Pack.entryOf(name.substring(0, end)),
        PackWriter.packed(Map.of(name.substring(end + 1), bytes)));
  }
}
