package dev.usagetelemetry.it.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.assertion.OurLines;
import dev.usagetelemetry.it.endpoint.Http;
import dev.usagetelemetry.it.endpoint.ScriptedEndpoint;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;

/**
 * One host that reports all the time, while its network fails in one way after another. After each
 * fault the network recovers, and the next message must arrive.
 */
final class NetCourse implements FaultSequence {

  /** Adds options to the host's command that lead to the wire. */
  interface Way {
    void to(ScriptedEndpoint wire, JavaCommand command, Path folder) throws IOException;
  }

  private final List<NetFault> faults;
  private final String url;
  private final ScriptedEndpoint.Behavior well;
  private final Way way;

  /**
   * A course.
   *
   * @param url of the endpoint, with {@code PORT} for the port of the wire, which is on loopback
   */
  NetCourse(List<NetFault> faults, String url, ScriptedEndpoint.Behavior well, Way way) {
    this.faults = faults;
    this.url = url;
    this.well = well;
    this.way = way;
  }

  /** A course with a local endpoint, without TLS. */
  static NetCourse plain(List<NetFault> faults) {
    return new NetCourse(
        faults, "http://127.0.0.1:PORT/t", Http::acceptMessage, (wire, command, folder) -> {});
  }

  /** The same with an endpoint on IPv6 alone. */
  static NetCourse plainOnIpv6(List<NetFault> faults) {
    return new NetCourse(
        faults, "http://[::1]:PORT/t", Http::acceptMessage, (wire, command, folder) -> {});
  }

  @Override
  public List<String> faults() {
    return faults.stream().map(NetFault::name).toList();
  }

  @Override
  public void run(Verdicts verdicts) throws Exception {
    var control = Control.of(Host.TOMCAT, "/stop");
    var address = InetAddress.getAllByName(url.contains("[::1]") ? "::1" : "127.0.0.1")[0];
    try (var wire = new ScriptedEndpoint(address, well);
        var running =
            new Running(
                Host.TOMCAT,
                Folders.create(),
                (command, folder) -> prepare(command, wire, folder))) {
      running.awaitServing();
      awaitDelivered(wire, running.process(), 0, "before any fault");
      verdicts.begin();
      for (var fault : faults) {
        try {
          verdicts.passed(fault.name(), tryFault(fault, wire, running));
        } catch (AssertionError | RuntimeException felt) {
          verdicts.failed(fault.name(), felt);
          fault.ends().applyTo(wire);
        }
      }
      var ended = running.end("/stop");
      ended.assertSameAs(control);
      assertThat(ended.err()).doesNotContain("at dev.usagetelemetry");
      assertThat(OurLines.disclosures(ended.err())).isEqualTo(1);
    }
  }

  private void prepare(JavaCommand command, ScriptedEndpoint wire, Path folder) throws IOException {
    way.to(wire, command, folder);
    command.option(
        "-javaagent:"
            + Built.agent()
            + "=first-report=PT0.3S,interval=PT0.3S,endpoint="
            + url.replace("PORT", Integer.toString(wire.port())));
  }

  private static String tryFault(NetFault fault, ScriptedEndpoint wire, Running running)
      throws Exception {
    var process = running.process();
    var failed = failures(process).size();
    var delivered = wire.delivered();
    fault.begins().applyTo(wire);
    var said = "counted as delivered";
    if (fault.reason().isEmpty()) {
      Wait.until(fault.name(), () -> wire.misbehaved() > 1);
    } else {
      Wait.until(fault.name(), () -> failures(process).size() > failed || !process.isAlive());
      said = failures(process).get(failed);
      assertThat(said).matches(fault.reason());
      delivered = wire.delivered();
    }
    fault.ends().applyTo(wire);
    awaitDelivered(wire, process, delivered, fault.name());
    if (fault.reason().isEmpty()) {
      assertThat(failures(process)).as(fault.name()).hasSize(failed);
    }
    running.awaitServing();
    return said + "; the next message arrived";
  }

  private static void awaitDelivered(
      ScriptedEndpoint wire, JavaProcess process, int before, String when) {
    Wait.until("the next message, " + when, () -> wire.delivered() > before || !process.isAlive());
    assertThat(wire.delivered()).as(process.err()).isGreaterThan(before);
  }

  private static List<String> failures(JavaProcess process) {
    return OurLines.complaints(process.err()).stream()
        .filter(line -> line.startsWith(NetFault.FAILED))
        .map(line -> line.substring(NetFault.FAILED.length()))
        .toList();
  }
}
