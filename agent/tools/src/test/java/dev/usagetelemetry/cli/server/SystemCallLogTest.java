package dev.usagetelemetry.cli.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SystemCallLogTest {

  @TempDir Path folder;

  @Test
  void does_not_count_signals_and_thread_exits() throws Exception {
    var log =
        read(
            """
            7<usage-telemetry> --- SIGSEGV {si_signo=SIGSEGV, si_code=SEGV_MAPERR, si_addr=NULL} ---
            7<usage-telemetry> +++ exited with 0 +++
            7 --- SIGQUIT {si_signo=SIGQUIT} ---
            8<main> socket(AF_INET, SOCK_STREAM, IPPROTO_IP) = 5
            """);
    assertThat(log.agentCalls()).isEmpty();
    assertThat(log.all()).hasSize(1);
  }

  @Test
  void recognizes_agent_calls_that_span_two_lines() throws Exception {
    var log =
        read(
            """
            7<usage-telemetry> socket(AF_INET6, SOCK_STREAM, IPPROTO_IP) = 5
            7<usage-telemetry> socket(AF_INET, SOCK_STREAM, IPPROTO_IP <unfinished ...>
            7<usage-telemetry> <... socket resumed>) = 5
            7<usage-telemetry> sendto(6, "\\1"..., 30, MSG_NOSIGNAL, NULL, 0) = 30
            7<usage-telemetry> connect(5, {sa_family=AF_INET}, 16 <unfinished ...>
            7<usage-telemetry> <... connect resumed>) = 0
            """);
    assertThat(log.agentCalls()).hasSize(3);
  }

  @Test
  void recognizes_the_agents_threads_by_the_names_that_newer_jvms_shorten() throws Exception {
    var log =
        read(
            """
            7<usage-t..ission> connect(5, {sa_family=AF_INET}, 16) = 0
            8<usage-t..reader> connect(5, {sa_family=AF_INET}, 16) = 0
            9<usage-tracker> connect(5, {sa_family=AF_INET}, 16) = 0
            """);
    assertThat(log.agentCalls()).hasSize(2);
  }

  /** Any thread could send for the agent. */
  @Test
  void lists_whom_a_process_has_contacted_but_not_the_process_itself() throws Exception {
    var log =
        read(
            """
            7<main> bind(4, {sa_family=AF_INET, sin_port=htons(0), sin_addr=inet_addr("127.0.0.1")}, 16) = 0
            7<main> getsockname(4, {sa_family=AF_INET, sin_port=htons(4000), sin_addr=inet_addr("127.0.0.1")}, [16]) = 0
            7<main> connect(5, {sa_family=AF_INET, sin_port=htons(4000), sin_addr=inet_addr("127.0.0.1")}, 16) = 0
            8<pool-1> connect(6, {sa_family=AF_INET6, sin6_port=htons(443), sin6_flowinfo=htonl(0), inet_pton(AF_INET6, "2001:db8::1", &sin6_addr), sin6_scope_id=0}, 28 <unfinished ...>
            8<pool-1> sendto(7, "\\xb5\\x97\\x01\\x00\\x00\\x01\\x00\\x00\\x00\\x00\\x00\\x00\\x01\\x61\\x07\\x65\\x78\\x61\\x6d\\x70\\x6c\\x65\\x00\\x00\\x01\\x00\\x01", 27, 0, NULL, 0) = 27
            8<pool-1> sendto(7, "\\x16\\x03\\x01\\x00\\x00\\x01\\x00\\x00\\x00\\x00\\x00\\x00\\x01\\x00\\x07", 15, 0, NULL, 0) = 15
            """);
    assertThat(log.contacted()).containsExactly("2001:db8::1:443", "a.example");
  }

  @Test
  void knows_a_port_of_the_process_from_a_call_that_spans_two_lines() throws Exception {
    var log =
        read(
            """
            7<usage-telemetry> getsockname(4,  <unfinished ...>
            8<main> connect(5, {sa_family=AF_INET, sin_port=htons(4000), sin_addr=inet_addr("127.0.0.1")}, 16) = 0
            7<usage-telemetry> <... getsockname resumed>{sa_family=AF_INET, sin_port=htons(4000), sin_addr=inet_addr("127.0.0.1")}, [16]) = 0
            """);
    assertThat(log.contacted()).isEmpty();
    assertThat(log.agentCalls()).isEmpty();
  }

  private SystemCallLog read(String text) throws Exception {
    return SystemCallLog.read(Files.writeString(folder.resolve("calls.txt"), text));
  }
}
