package dev.usagetelemetry.it.fault;

import static dev.usagetelemetry.it.endpoint.Http.after;

import dev.usagetelemetry.it.endpoint.Http;
import dev.usagetelemetry.it.endpoint.ScriptedEndpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import javax.net.ssl.SSLContext;

/** Endpoints with the wrong identity, or without a working TLS handshake. */
class TlsFaultsIT extends Family {

  private static final String UNTRUSTED = "certificate not trusted";
  private static final String DISAGREED =
      "TLS handshake failed|certificate not trusted|connection broken .*|the response was cut off";

  /**
   * TLS records: a fatal alert, a handshake that makes no sense, and one of 16 KB that is cut off.
   */
  private static final String ALERT = "\u0015\u0003\u0003\0\u0002\u0002(";

  private static final String NONSENSE = "\u0016\u0003\u0003\0\u0005\u0002\0\0\u0001\u0099";
  private static final String PROMISE = "\u0016\u0003\u0003@\0\u0002";

  TlsFaultsIT() {
    super("TLS");
  }

  @Override
  List<FaultSequence> courses() throws Exception {
    var well = TlsLayer.handshakeThen(Identities.of("good"), Http::acceptMessage);
    var courses = new ArrayList<FaultSequence>();
    courses.add(course(well, quick()));
    for (var slow : slow()) {
      courses.add(course(well, List.of(slow)));
    }
    return courses;
  }

  private static NetCourse course(ScriptedEndpoint.Behavior well, List<NetFault> faults) {
    return new NetCourse(
        faults,
        "https://127.0.0.1:PORT/t",
        well,
        (wire, command, folder) -> command.option(Identities.trust()));
  }

  private static List<NetFault> quick() throws Exception {
    var good = Identities.of("good");
    var faults = new ArrayList<NetFault>();
    faults.add(
        untrusted("expired", "its certificate has expired").saying(UNTRUSTED + "; it has expired"));
    faults.add(untrusted("early", "its certificate is not valid yet"));
    faults.add(
        untrusted("misnamed", "its certificate is for another host")
            .saying(UNTRUSTED + "; it is for another host name"));
    faults.add(
        untrusted("nameless", "its certificate has no name")
            .saying(UNTRUSTED + "; it is for another host name"));
    faults.add(untrusted("unknown", "its certificate is signed by an unknown authority"));
    faults.add(untrusted("alone", "its certificate is self-signed"));
    faults.add(untrusted("unfit", "its certificate is for code signing"));
    faults.add(
        failing(
            "it has no certificate",
            TlsLayer.handshakeThen(TlsFaultsIT::empty, Http::acceptMessage)));
    faults.add(
        failing(
            "it answers HTTP instead of TLS",
            after(TlsLayer::readHello, connection -> Http.say(connection, Http.TAKEN))));
    faults.add(failing("it sends an alert", answerToHello(ALERT)));
    faults.add(failing("it sends an invalid handshake", answerToHello(NONSENSE)));
    faults.add(failing("it closes in the middle of a record", answerToHello(PROMISE)));
    faults.add(failing("it sends a megabyte of garbage", answerToHello("\u0016".repeat(1 << 20))));
    faults.add(failing("it closes after our hello", TlsLayer::readHello));
    faults.add(failing("it resets after our hello", after(TlsLayer::readHello, Http::reset)));
    faults.add(
        NetFault.of(
                "it requires a client certificate",
                TlsLayer.with(good, socket -> socket.setNeedClientAuth(true), Http::acceptMessage))
            .saying("(" + DISAGREED + "); the endpoint has asked for a client certificate, .*"));
    faults.add(
        failing("it closes after the handshake", TlsLayer.handshakeThen(good, connection -> {})));
    faults.add(
        failing(
            "it closes TLS after the message", TlsLayer.handshakeThen(good, Http::readMessage)));
    faults.add(
        failing(
            "it closes the connection under TLS",
            connection ->
                TlsLayer.handshakeThen(good, within -> connection.close()).with(connection)));
    faults.add(
        failing(
            "it continues in plain text after the handshake",
            connection ->
                TlsLayer.handshakeThen(good, within -> Http.say(connection, Http.TAKEN))
                    .with(connection)));
    faults.add(NetFault.of("it speaks only TLS 1.2", only(good, "TLSv1.2")).countsAsSent());
    faults.add(NetFault.of("it speaks only TLS 1.3", only(good, "TLSv1.3")).countsAsSent());
    faults.add(
        NetFault.of(
                "it answers 503 within TLS", TlsLayer.handshakeThen(good, Http.status("503 Busy")))
            .saying("status 503"));
    return faults;
  }

  private static List<NetFault> slow() throws Exception {
    var good = Identities.of("good");
    return List.of(
        NetFault.of("it hangs before the handshake", Http::hang).saying("timed out"),
        NetFault.of("it hangs after our hello", after(TlsLayer::readHello, Http::hang))
            .saying("timed out"),
        NetFault.of("it hangs in the middle of a record", after(answerToHello(PROMISE), Http::hang))
            .saying("timed out"),
        NetFault.of("it hangs after the handshake", TlsLayer.handshakeThen(good, Http::hang))
            .saying("timed out"),
        NetFault.of(
                "it answers one byte at a time within TLS",
                TlsLayer.handshakeThen(
                    good, Http.answersSlowly("HTTP/1.1 200 OK\r\nX: " + "a".repeat(60))))
            .saying("timed out"));
  }

  private static NetFault untrusted(String alias, String how) throws Exception {
    return NetFault.of(how, TlsLayer.handshakeThen(Identities.of(alias), Http::acceptMessage))
        .saying(UNTRUSTED);
  }

  private static NetFault failing(String how, ScriptedEndpoint.Behavior behavior) {
    return NetFault.of(how, behavior).saying(DISAGREED);
  }

  private static ScriptedEndpoint.Behavior answerToHello(String answer) {
    return after(TlsLayer::readHello, connection -> Http.say(connection, answer));
  }

  private static ScriptedEndpoint.Behavior only(Callable<SSLContext> identity, String version) {
    return TlsLayer.with(
        identity,
        socket -> socket.setEnabledProtocols(new String[] {version}),
        Http::acceptMessage);
  }

  private static SSLContext empty() throws Exception {
    var context = SSLContext.getInstance("TLS");
    context.init(new javax.net.ssl.KeyManager[0], null, null);
    return context;
  }
}
