package dev.usagetelemetry.cli.init;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.cli.check.ProfileCheck;
import dev.usagetelemetry.profile.ProfileReader;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Which methods a draft hooks. These servers are only read, and never run. */
@SuppressWarnings({"unused", "UnusedVariable", "UnusedMethod"})
class CaptureDraftTest {

  record Request(String text) {}

  static final class Directory {
    public void bind(Request login) {}

    public void init() {}

    public void startListening(int port) throws IOException {
      new ServerSocket(port).close();
    }

    public void shutDown(boolean closesConnections) {}

    public void shutDown(String listener, boolean closesConnections) {}
  }

  @Test
  void hooks_the_method_that_opens_the_port_and_not_a_request_of_the_same_name() throws Exception {
    assertThat(hooksOf(Directory.class))
        .containsExactly(
            "exit of Directory.startListening(int)", "entry of Directory.shutDown(boolean)");
  }

  abstract static class Http {
    public void start() {}
  }

  static final class Site extends Http {
    public String serve(Request request) {
      return "";
    }

    public void init() {}
  }

  @Test
  void prefers_an_inherited_start_to_a_request_handler() throws Exception {
    assertThat(hooksOf(Site.class)).containsExactly("exit of Http.start()");
  }

  abstract static class Component {
    public final void start() {
      doStart();
    }

    public final void stop() {}

    void doStart() {}
  }

  static final class Pool extends Component {}

  static final class Gateway extends Component {
    @Override
    void doStart() {}
  }

  @Test
  void does_not_take_another_component_of_the_framework_for_the_server() throws Exception {
    assertThat(draftOf(Gateway.class))
        .contains("exit of Gateway.doStart()")
        .contains("\"entry of Component.stop()\", \"if\": \"this = server\"");
    assertThat(draftOf(Pool.class))
        .contains("\"construction of Pool(..)\", \"keep\": \"all\"")
        .contains("\"exit of Component.start()\", \"if\": \"this = instances\"");
  }

  static final class Blocking {
    public void serve(int port) throws IOException {
      try (var socket = new ServerSocket(port)) {
        socket.accept().close();
      }
    }
  }

  @Test
  void hooks_the_entry_of_a_method_that_accepts_clients_itself() throws Exception {
    assertThat(hooksOf(Blocking.class)).containsExactly("entry of Blocking.serve(int)");
  }

  static final class Proxy {
    public void start() {}

    public void stop() {
      doStop(true);
    }

    public void abort() {
      doStop(false);
    }

    public void close() {
      stop();
    }

    private void doStop(boolean isGraceful) {}
  }

  @Test
  void hooks_the_stop_that_all_ways_pass_through() throws Exception {
    assertThat(hooksOf(Proxy.class)).endsWith("entry of Proxy.doStop(boolean)").hasSize(2);
  }

  static final class Draining {
    public void start() {}

    public void stop() {
      shutdownNow();
    }

    public void shutdown(long seconds) {
      if (seconds == 0) {
        shutdownNow();
      }
    }

    public void shutdownNow() {}
  }

  @Test
  void hooks_several_stops_if_the_ways_share_none() throws Exception {
    assertThat(hooksOf(Draining.class))
        .containsExactly(
            "exit of Draining.start()",
            "entry of Draining.shutdown(long)",
            "entry of Draining.shutdownNow()");
  }

  static final class Rebinding {
    public void start() {}

    public void bind(int port) throws IOException {
      close();
      new ServerSocket(port).close();
    }

    public void stop() {
      close();
    }

    public void close() {}
  }

  @Test
  void does_not_hook_a_stop_that_also_runs_when_a_port_is_opened() throws Exception {
    assertThat(hooksOf(Rebinding.class))
        .containsExactly("exit of Rebinding.start()", "entry of Rebinding.stop()");
  }

  static final class Launcher {
    public static void main(String[] arguments) throws IOException {
      new Launcher().run();
    }

    void run() throws IOException {
      var directory = new Directory();
      directory.init();
      directory.startListening(389);
    }
  }

  @Test
  void leaves_the_start_of_a_launcher_to_the_agent() throws Exception {
    assertThat(draftOf(Launcher.class)).contains("Launcher.main(..)").doesNotContain("\"means\"");
  }

  static final class Mailer {
    static final List<String> registry = List.of();
    final List<String> components = List.of();
    final List<String> configuration = List.of();
    int maxPort;
    int transportThreads;

    public static Mailer start() {
      return new Mailer();
    }

    public int getPortAllocated() {
      return 25;
    }

    public int getSSLPort() {
      return 465;
    }
  }

  @Test
  void drafts_no_port_and_nothing_that_check_refuses() throws Exception {
    assertThat(draftOf(Mailer.class))
        .contains("\"take\": \"return\"", "server.transportThreads")
        .doesNotContain("Port", "registry", "server.components", "server.configuration");
  }

  private static List<String> hooksOf(Class<?> server) throws Exception {
    return List.of(draftOf(server).replaceAll("//.*", "").split("\"", -1)).stream()
        .filter(text -> text.matches("(entry|exit|construction) of .*"))
        .toList();
  }

  /** The draft, after {@code check} has passed, with the simple names of the classes. */
  private static String draftOf(Class<?> server) throws Exception {
    var classes = List.of(Path.of("target/test-classes"));
    var draft = ProfileDraft.of(server.getName(), classes);
    assertThat(new ProfileCheck(ProfileReader.read(draft), Map.of("one", classes)).findings())
        .isEmpty();
    return draft.replace(CaptureDraftTest.class.getName() + "$", "");
  }
}
