package dev.usagetelemetry.it.fault;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** The tests of one kind of fault. */
abstract class Family {

  private final String name;

  /** Creates a family with a short name, which is also the folder of its results. */
  Family(String name) {
    this.name = name;
  }

  static List<Family> all() {
    return List.of(
        new SettingFaultsIT(),
        new OptOutFaultsIT(),
        new FileFaultsIT(),
        new ProfileFaultsIT(),
        new PolicyFaultsIT(),
        new LedgerFaultsIT(),
        new KeyFaultsIT(),
        new MachineFaultsIT(),
        new PlainFaultsIT(),
        new TlsFaultsIT(),
        new ProxyFaultsIT(),
        new NameFaultsIT(),
        new ReadFaultsIT(),
        new JvmFaultsIT(),
        new TimeFaultsIT(),
        new AgentFaultsIT(),
        new CrashFaultsIT());
  }

  /** The hosts to run, each with its faults. */
  abstract List<FaultSequence> courses() throws Exception;

  @TestFactory
  Stream<DynamicTest> the_host_does_not_feel_it_when() throws Exception {
    return Campaign.of(name, courses());
  }

  String name() {
    return name;
  }
}
