package dev.usagetelemetry.it.fault;

import dev.usagetelemetry.it.endpoint.Http;
import dev.usagetelemetry.it.fault.NameServer.Answer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Name servers that misbehave. The host sees its own copies of the files that configure name
 * resolution, and these name the test's server.
 */
class NameFaultsIT extends Family {

  private static final String NOT_FOUND = "host name not found";
  private static final String SLOW =
      NOT_FOUND + "|timed out|the name lookup of an earlier attempt is still running";

  NameFaultsIT() {
    super("NAMES");
  }

  @Override
  List<FaultSequence> courses() throws Exception {
    var courses = new ArrayList<FaultSequence>();
    var server = new NameServer();
    courses.add(
        course(
            server,
            List.of(
                fault(server, "the name is unknown", Answer.UNKNOWN, NOT_FOUND),
                fault(server, "the name server fails", Answer.FAILS, SLOW),
                fault(server, "the name server refuses", Answer.REFUSES, SLOW),
                fault(server, "the name has no address", Answer.EMPTY, NOT_FOUND))));
    var hanging = new NameServer();
    courses.add(
        course(
            hanging,
            List.of(fault(hanging, "the name server does not answer", Answer.NOTHING, SLOW))));
    var noisy = new NameServer();
    courses.add(
        course(
            noisy,
            List.of(fault(noisy, "the name server answers with garbage", Answer.NOISE, SLOW))));
    return courses;
  }

  private static NetFault fault(NameServer server, String how, Answer answer, String reason) {
    return NetFault.of(how, wire -> server.answer(answer), wire -> server.answer(Answer.HOME))
        .saying(reason);
  }

  private static NetCourse course(NameServer server, List<NetFault> faults) throws Exception {
    return new NetCourse(
        faults,
        "https://" + Identities.NAME + ":PORT/t",
        TlsLayer.handshakeThen(Identities.of("good"), Http::acceptMessage),
        (wire, command, folder) -> {
          command.option(Identities.trust());
          command.option("-Djava.security.properties=" + disableDnsCache(folder));
          useNameServer(server, folder).applyTo(command, folder);
        });
  }

  /** Turns off the JVM's cache for the answers of name servers. */
  private static Path disableDnsCache(Path folder) throws IOException {
    return Files.writeString(
        folder.resolve("forgetful"),
        "networkaddress.cache.ttl=0\nnetworkaddress.cache.negative.ttl=0\n");
  }

  private static CommandChange useNameServer(NameServer server, Path folder) throws IOException {
    Files.writeString(folder.resolve("resolv.conf"), "nameserver " + server.address() + "\n");
    Files.writeString(folder.resolve("nsswitch.conf"), "hosts: files dns\n");
    return Machine.mounted(
        "touch /etc/nsswitch.conf; mount --bind $F/resolv.conf /etc/resolv.conf;"
            + " mount --bind $F/nsswitch.conf /etc/nsswitch.conf");
  }
}
