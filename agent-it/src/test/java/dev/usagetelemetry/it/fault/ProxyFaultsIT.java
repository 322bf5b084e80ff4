package dev.usagetelemetry.it.fault;

import static dev.usagetelemetry.it.endpoint.Http.after;
import static dev.usagetelemetry.it.fault.OddAnswers.CONTINUE;

import dev.usagetelemetry.it.endpoint.Http;
import dev.usagetelemetry.it.endpoint.ScriptedEndpoint;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;

/** Proxies that misbehave. This machine need not know the name of the endpoint behind them. */
class ProxyFaultsIT extends Family {

  private static final String LET_THROUGH = "HTTP/1.1 200 Connection established\r\n\r\n";

  ProxyFaultsIT() {
    super("PROXIES");
  }

  @Override
  List<FaultSequence> courses() throws Exception {
    var endpoint = TlsLayer.handshakeThen(Identities.of("good"), Http::acceptMessage);
    var well = answerThen(LET_THROUGH, endpoint);
    var courses = new ArrayList<FaultSequence>();
    courses.add(course(well, quick(endpoint)));
    for (var slow : slow()) {
      courses.add(course(well, List.of(slow)));
    }
    courses.addAll(settings());
    return courses;
  }

  private static NetCourse course(ScriptedEndpoint.Behavior well, List<NetFault> faults) {
    return new NetCourse(
        faults,
        "https://" + Identities.NAME + "/t",
        well,
        (wire, command, folder) ->
            command
                .option(Identities.trust())
                .option("-Dhttps.proxyHost=127.0.0.1", "-Dhttps.proxyPort=" + wire.port()));
  }

  private static List<NetFault> quick(ScriptedEndpoint.Behavior endpoint) throws Exception {
    var faults = new ArrayList<NetFault>();
    faults.add(NetFault.refusal("the proxy refuses"));
    faults.add(NetFault.of("it closes at once", connection -> {}));
    faults.add(NetFault.of("it resets at once", Http::reset));
    faults.add(NetFault.of("it closes after the request", Http::readHead));
    faults.add(NetFault.of("it resets after the request", after(Http::readHead, Http::reset)));
    for (var status : List.of("301 Moved", "400 Bad", "403 No", "407 Who", "502 Bad", "504 Late")) {
      faults.add(
          answering("it answers " + status, "HTTP/1.1 " + status + "\r\n\r\n")
              .saying("the proxy answered with status \\d+(; .*password.*)?"));
    }
    faults.add(answering("it talks SSH", "SSH-2.0-x\r\n\r\n"));
    faults.add(answering("it answers with NUL", "\0".repeat(5000)));
    faults.add(answering("it stops in the middle of its status", "HTTP/1.1 20"));
    faults.add(answering("it stops in the middle of its headers", "HTTP/1.1 200 OK\r\nX:"));
    faults.add(
        NetFault.of(
                "it lets us through with an answer of 8 KB",
                answerThen("HTTP/1.1 200 OK\r\nX: " + "x".repeat(8192) + "\r\n\r\n", endpoint))
            .countsAsSent());
    faults.add(
        NetFault.of(
            "it lets us through with an answer of a megabyte",
            answerThen("HTTP/1.1 200 OK\r\nX: " + "x".repeat(1 << 20) + "\r\n\r\n", endpoint)));
    faults.add(
        NetFault.of(
            "it never stops sending 100", after(Http::readHead, Http.repeats(CONTINUE, 1))));
    faults.add(
        NetFault.of("it lets us through and closes", answerThen(LET_THROUGH, connection -> {})));
    faults.add(NetFault.of("it lets us through and resets", answerThen(LET_THROUGH, Http::reset)));
    faults.add(
        NetFault.of(
            "it lets us through to HTTP",
            answerThen(LET_THROUGH, connection -> Http.say(connection, Http.TAKEN))));
    faults.add(
        NetFault.of(
            "it adds garbage after its answer", answerThen(LET_THROUGH + "noise", endpoint)));
    faults.add(
        NetFault.of(
                "it lets us through to itself",
                answerThen(
                    LET_THROUGH,
                    TlsLayer.handshakeThen(Identities.of("alone"), Http::acceptMessage)))
            .saying("certificate not trusted"));
    faults.add(
        NetFault.of("it sends 100 first", answerThen(CONTINUE + LET_THROUGH, endpoint))
            .countsAsSent());
    return faults;
  }

  private static List<NetFault> slow() {
    return List.of(
        NetFault.of("the proxy hangs at once", Http::hang).saying("timed out"),
        NetFault.of("it hangs after the request", after(Http::readHead, Http::hang))
            .saying("timed out"),
        NetFault.of("it lets us through and hangs", answerThen(LET_THROUGH, Http::hang))
            .saying("timed out"),
        NetFault.of(
                "it answers one byte at a time",
                after(
                    Http::readHead, Http.answersSlowly("HTTP/1.1 200 OK\r\nX: " + "a".repeat(60))))
            .saying("timed out"));
  }

  /**
   * Proxy settings that cannot be used: each attempt fails, and the agent never bypasses the proxy.
   */
  private static List<FaultSequence> settings() {
    return List.of(
        unusable("ALL_PROXY names a SOCKS proxy", "ALL_PROXY", "socks5://127.0.0.1:1"),
        unusable("https_proxy names a SOCKS proxy", "https_proxy", "socks5://127.0.0.1:1"),
        unusable("https_proxy is not a URL", "https_proxy", ":::"),
        unusable("https_proxy has no host", "https_proxy", "http://:3128"),
        unusable("https_proxy has an invalid port", "https_proxy", "http://127.0.0.1:99999"),
        unusable("socksProxyHost is set", "NOTHING", "x")
            .withProperty("socksProxyHost", "127.0.0.1")
            .withProperty("socksProxyPort", "1"),
        set("https_proxy has an underscore", "https_proxy", "http://squid_proxy:1")
            .expect(ExpectedOutput.fails("no connection")));
  }

  private static Trial unusable(String how, String variable, String value) {
    return set(how, variable, value).expect(ExpectedOutput.fails(".*proxy.*"));
  }

  /** Looks names up in a file that does not have the endpoint's. */
  private static Trial set(String how, String variable, String value) {
    return Trial.of(how)
        .withVariable(variable, value)
        .with("endpoint", "https://" + Identities.NAME + "/t")
        .withProperty(
            "jdk.net.hosts.file",
            folder -> Files.writeString(folder.resolve("hosts"), "127.0.0.1 squid_proxy\n"));
  }

  private static NetFault answering(String how, String answer) {
    return NetFault.of(how, answerThen(answer, connection -> {}));
  }

  /** Reads the request to the proxy, answers it, and goes on with another behavior. */
  private static ScriptedEndpoint.Behavior answerThen(
      String answer, ScriptedEndpoint.Behavior then) {
    return after(after(Http::readHead, connection -> Http.say(connection, answer)), then);
  }
}
