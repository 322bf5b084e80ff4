package dev.usagetelemetry.recognize;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ToolsTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "org.gradle.launcher.daemon.bootstrap.GradleDaemon 9.3.1",
        "org.codehaus.plexus.classworlds.launcher.Launcher -f /srv/shop/pom.xml verify",
        "jdk.jshell/jdk.internal.jshell.tool.JShellToolProvider",
        "org.jetbrains.kotlin.daemon.KotlinCompileDaemon --daemon-runFilesPath /tmp/a.jar",
        "/home/a b/shop/target/surefire/surefirebooter-1.jar /home/a b/shop",
        "C:\\Program Files\\sbt\\bin\\sbt-launch.jar compile"
      })
  void a_tool_is_known_by_its_main_class_or_its_jar(String command) {
    assertThat(Tools.isTool(command)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "com.example.Main org.gradle.wrapper /opt/sbt-launch.jar",
        "gradle-demo.jar",
        "/opt/gradle-cache/server.jar",
        "jdk.httpserver/sun.net.httpserver.simpleserver.JWebServer -p 8000",
        "jdk.compiler/com.sun.tools.javac.launcher.Main Server.java"
      })
  void arguments_and_folders_make_no_tool_of_a_server(String command) {
    assertThat(Tools.isTool(command)).isFalse();
  }
}
