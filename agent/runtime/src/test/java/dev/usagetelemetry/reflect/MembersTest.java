package dev.usagetelemetry.reflect;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.module.ModuleFinder;
import java.nio.CharBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SuppressWarnings({"UnusedVariable", "UnusedMethod", "unused"}) // read by reflection
class MembersTest {

  private final List<Class<?>> opened = new ArrayList<>();
  private final Members members = new Members(opened::add);

  /** Overloads, which the JVM lists in no fixed order. */
  static final class Overloaded {
    String take(Object any) {
      return "object";
    }

    String take(CharSequence text) {
      return "text";
    }

    String take(String text) {
      return "string";
    }

    String take(long number) {
      return "long";
    }

    String take(int number) {
      return "int";
    }

    String narrow(short number) {
      return "short";
    }

    String narrower(byte number) {
      return "byte";
    }
  }

  /** The compiler adds a bridge method to this class. */
  static final class Bridged implements Comparable<Bridged> {
    @Override
    public int compareTo(Bridged other) {
      return 5;
    }
  }

  @Test
  void calls_the_closest_overload() {
    var target = new Overloaded();
    assertThat(members.call(target, "take", "x")).isEqualTo("string");
    assertThat(members.call(target, "take", CharBuffer.wrap("x"))).isEqualTo("text");
    assertThat(members.call(target, "take", 1)).isEqualTo("int");
    assertThat(members.call(target, "take", 1L)).isEqualTo("long");
    assertThat(members.call(target, "take", true)).isEqualTo("object");
  }

  @Test
  void rejects_a_number_that_the_parameter_cannot_hold() {
    var target = new Overloaded();
    assertThat(members.call(target, "narrow", 7)).isEqualTo("short");
    assertThat(members.call(target, "narrow", 70_000)).isNull();
    assertThat(members.call(target, "narrower", -128)).isEqualTo("byte");
    assertThat(members.call(target, "narrower", 128)).isNull();
  }

  @Test
  void calls_a_method_that_has_a_bridge() {
    var target = new Bridged();
    assertThat(members.call(target, "compareTo", target)).isEqualTo(5);
  }

  @Test
  void reads_a_hidden_jdk_class_through_its_public_interface() {
    assertThat(members.call(Collections.unmodifiableMap(Map.of("a", 1)), "size")).isEqualTo(1);
    assertThat(opened).isEmpty();
  }

  @Test
  void does_not_read_private_members_of_the_jdk() {
    assertThat(members.field(new ArrayList<>(), "size")).isNull();
    assertThat(members.call(new ArrayList<>(), "grow")).isNull();
    assertThat(opened).isEmpty();
  }

  @Test
  void opens_a_package_of_the_servers_module_if_needed(@TempDir Path folder) throws Exception {
    var layer = serverModuleLayer(folder);
    var module = layer.layer().findModule("example.server").orElseThrow();
    var type =
        Class.forName("example.server.Node", true, layer.layer().findLoader("example.server"));
    assertThat(type.getModule()).isSameAs(module);

    assertThat(members.staticField(type, "state")).isNull();
    assertThat(opened).containsExactly(type);

    var opening =
        new Members(inPackage ->
            layer.addOpens(module, inPackage.getPackageName(), Members.class.getModule()));
    assertThat(opening.staticField(type, "state")).isEqualTo("up");
    assertThat(opening.callStatic(type, "secret")).isEqualTo(42);
  }

  private static ModuleLayer.Controller serverModuleLayer(Path folder) throws IOException {
    var sources = Files.createDirectories(folder.resolve("src/example/server"));
    var module = folder.resolve("src/module-info.java");
    Files.writeString(module, "module example.server {}");
    var node = sources.resolve("Node.java");
    Files.writeString(
        node,
        """
        package example.server;
        public class Node {
          private static String state = "up";
          private static int secret() { return 42; }
        }
        """);
    var classes = folder.resolve("classes");
    var status =
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, "-d", classes.toString(), module.toString(), node.toString());
    assertThat(status).isZero();
    var boot = ModuleLayer.boot();
    var configuration =
        boot.configuration()
            .resolve(ModuleFinder.of(classes), ModuleFinder.of(), Set.of("example.server"));
    return ModuleLayer.defineModulesWithOneLoader(configuration, List.of(boot), null);
  }
}
