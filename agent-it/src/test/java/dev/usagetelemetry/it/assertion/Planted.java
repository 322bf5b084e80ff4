package dev.usagetelemetry.it.assertion;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.host.Kafka;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.stream.Stream;

/**
 * Names that tests give to things, and that must never leave the server or be logged by the agent.
 */
public final class Planted {

  /** Shorter names may be part of any word. */
  private static final int SHORTEST = 6;

  private static final List<String> OF_THIS_MACHINE = ofThisMachine();

  private Planted() {}

  /**
   * Checks that a text has no six letters of a planted name, and nothing that names this machine.
   */
  public static void assertNotIn(String text) {
    assertThat(text)
        .doesNotContainIgnoringCase("plante")
        .doesNotContainIgnoringCase("lanted")
        .doesNotContain(OF_THIS_MACHINE);
  }

  /** The machine's name, the user's name, and the prefix of the folder that tests run in. */
  private static List<String> ofThisMachine() {
    return Stream.of(hostName(), System.getProperty("user.name"), "junit-")
        .filter(name -> name.length() >= SHORTEST)
        .toList();
  }

  private static String hostName() {
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException withoutAName) {
      return "";
    }
  }

  /** Checks that these messages have no planted name, no address and no path. */
  public static void assertNotInMessages(List<String> messages) {
    for (var message : messages) {
      assertNotIn(message);
      assertThat(message)
          .doesNotContain(Kafka.CLUSTER_ID)
          .doesNotContain("127.0.0.1", "localhost", "/");
    }
  }
}
