package dev.usagetelemetry.it.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.endpoint.Http;
import dev.usagetelemetry.it.endpoint.ScriptedEndpoint;
import dev.usagetelemetry.it.process.AgentTool;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Hosts that end in an unusual way, or in the middle of a report. */
class CrashFaultsIT extends Family {

  CrashFaultsIT() {
    super("ENDS");
  }

  @Override
  List<FaultSequence> courses() {
    var faults = new ArrayList<FaultSequence>();
    for (var ending :
        List.of(
            "throw",
            "exit",
            "halt",
            "halt-in-hook",
            "throw-in-hook",
            "SIGTERM",
            "SIGINT",
            "SIGHUP",
            "SIGKILL",
            "SIGABRT")) {
      faults.add(
          Trial.of("the host ends by " + ending + ", and its ledger is intact")
              .endsBy(ending)
              .options("-XX:-CreateCoredumpOnCrash", "-XX:ErrorFile=/dev/null")
              .with("ledger", folder -> folder + "/ledger.json")
              .afterExit(CrashFaultsIT::assertLedgerIsIntact)
              .expect(ExpectedOutput.sends()));
      faults.add(
          Trial.of("the host ends by " + ending + " while a message is being sent")
              .endsBy(ending)
              .options("-XX:-CreateCoredumpOnCrash", "-XX:ErrorFile=/dev/null")
              .with("endpoint", folder -> hangingEndpoint())
              .expect(ExpectedOutput.showsWithoutSending()));
    }
    faults.add(
        Trial.of("the heap is full, and the host exits on OutOfMemoryError")
            .options("-XX:+ExitOnOutOfMemoryError", "-Xmx96m")
            .endsBy("exhaust")
            .onlyWithOwnControl()
            .expect(ExpectedOutput.sends()));
    faults.add(
        Trial.of("the host ends before the first report")
            .with("first-report", "PT1H")
            .expect(ExpectedOutput.discloses()));
    faults.add(
        Trial.of("the host ends while its objects are being read")
            .with("profiles", folder -> BeansProfile.writeTo(folder, STUCK))
            .expect(ExpectedOutput.discloses()));
    return faults;
  }

  private static final String STUCK =
      "\"a\": {\"value\": {\"number\": \"b.stuck.waitsForEver()\"}},"
          + " \"b\": {\"value\": {\"number\": \"b.stuck.spins()\"}},";

  /** Checks that the ledger is intact, except for a line that was cut short. */
  private static void assertLedgerIsIntact(Path folder) throws IOException {
    var ledger = folder.resolve("ledger.json");
    assertThat(Files.readString(ledger)).contains("\"message\":{");
    AgentTool.in(folder).succeed("ledger verify %s", ledger);
  }

  private static String hangingEndpoint() throws IOException {
    var wire = new ScriptedEndpoint(InetAddress.getLoopbackAddress(), Http::hang);
    return "http://127.0.0.1:" + wire.port() + "/t";
  }
}
