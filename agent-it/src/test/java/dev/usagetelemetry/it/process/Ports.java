package dev.usagetelemetry.it.process;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Free ports on loopback, below the range for outgoing connections: in that range, a client could
 * take a port before the server binds it. No port is given twice, and each test JVM has its own
 * range.
 */
public final class Ports {

  private static final int FIRST = 10_000;
  private static final int RANGE = 1_000;

  private static final int RANGES = 20;

  /** Bound as long as this JVM lives, to reserve the range above it. */
  private static final ServerSocket GUARD = guard();

  private static final AtomicInteger NEXT = new AtomicInteger(GUARD.getLocalPort() + 1);

  private Ports() {}

  private static ServerSocket guard() {
    for (var range = 0; range < RANGES; range++) {
      try {
        return new ServerSocket(FIRST + RANGE * range, 1, InetAddress.getLoopbackAddress());
      } catch (IOException anotherJvmHasIt) {
        // Tries the next range.
      }
    }
    throw new IllegalStateException("no free range of ports");
  }

  /** A port that no other program can bind as long as this JVM lives. */
  public static int taken() {
    return GUARD.getLocalPort();
  }

  /** Returns several free ports. */
  public static List<Integer> free(int count) {
    var ports = new ArrayList<Integer>();
    while (ports.size() < count) {
      var port = NEXT.getAndIncrement();
      if (isFree(port)) {
        ports.add(port);
      }
    }
    return ports;
  }

  private static boolean isFree(int port) {
    try (var socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return socket.isBound();
    } catch (IOException taken) {
      return false;
    }
  }
}
