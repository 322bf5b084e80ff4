package dev.usagetelemetry.recognize;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProductToolsTest {
  @ParameterizedTest
  @CsvSource({
    "org.apache.zookeeper.ZooKeeperMain, true",
    "org.apache.kafka.tools.consumer.ConsoleConsumer, true",
    "org.elasticsearch.launcher.CliToolLauncher, true",
    "org.eclipse.jetty.start.Main, true",
    "org.jboss.modules.Main, true",
    "org.h2.tools.Shell, true",
    "com.example.Consumer, false",
    "org.springframework.boot.loader.launch.JarLauncher, false",
    "io.quarkus.bootstrap.runner.QuarkusEntryPoint, false",
    "io.vertx.core.Launcher, false",
    "org.apache.camel.main.Main, false"
  })
  void a_tool_is_known_by_its_main_class_on_the_command_line_or_in_its_jar(
      String mainClass, boolean isTool, @TempDir Path folder) throws Exception {
    var manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().put(Attributes.Name.MAIN_CLASS, mainClass);
    var jar = folder.resolve("my start.jar");
    new JarOutputStream(Files.newOutputStream(jar), manifest).close();

    assertThat(ProductTools.include(mainClass + " --help", jar.toString())).isEqualTo(isTool);
    assertThat(ProductTools.include(jar + " --help", jar.toString())).isEqualTo(isTool);
  }
}
