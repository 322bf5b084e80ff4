package dev.usagetelemetry.collector.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClientSettingsTest {

  private static final String HANDLER = "sasl.client.callback.handler.class";

  @TempDir Path folder;

  @Test
  void a_class_that_the_file_names_is_found_in_a_jar_or_a_folder_of_jars() throws IOException {
    var source = Files.writeString(folder.resolve("CloudLogin.java"), "public class CloudLogin {}");
    var jar = folder.resolve("login.jar");
    run("javac", "-proc:none", source.toString());
    run("jar", "cf", jar.toString(), "-C", folder.toString(), "CloudLogin.class");

    assertThat(handler(List.of(jar)).getName()).isEqualTo("CloudLogin");
    assertThat(handler(List.of(folder)).getName()).isEqualTo("CloudLogin");
    assertThatThrownBy(() -> handler(List.of()))
        .hasMessageContainingAll("CloudLogin", "--kafka-jars");
    assertThatThrownBy(() -> handler(List.of(folder.resolve("typo.jar"))))
        .isInstanceOf(NoSuchFileException.class);
  }

  @Test
  void a_password_in_another_encoding_is_refused_without_being_shown() throws IOException {
    var file =
        Files.writeString(
            folder.resolve("client.properties"),
            "ssl.key.password=f\u00fcnf",
            Charset.forName("windows-1252"));
    var topic = Topic.of("kafka:127.0.0.1:9092/telemetry");

    assertThatThrownBy(() -> ClientSettings.of(topic, file, Plugins.in(List.of())))
        .hasMessage(file + " is not UTF-8 text: save it as UTF-8");
  }

  private Class<?> handler(List<Path> jars) throws IOException {
    var file = Files.writeString(folder.resolve("client.properties"), HANDLER + "=CloudLogin");
    var settings =
        ClientSettings.of(Topic.of("kafka:127.0.0.1:9092/telemetry"), file, Plugins.in(jars));
    return settings.client(Map.of(), Map.of(), AdminClientConfig::new).getClass(HANDLER);
  }

  private static void run(String tool, String... arguments) {
    assertThat(ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments))
        .isZero();
  }
}
