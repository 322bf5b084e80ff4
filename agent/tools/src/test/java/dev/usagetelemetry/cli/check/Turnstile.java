package dev.usagetelemetry.cli.check;

import java.util.List;

/** A server with methods that act, although their names do not all say so. */
@SuppressWarnings({"unused", "UnusedVariable"}) // only its class file is read
public final class Turnstile {

  /** Hides the body of a method. */
  interface Meter {
    int visits();
  }

  private static final class Counting implements Meter {
    private int visits;

    @Override
    public int visits() {
      return ++visits;
    }
  }

  private final List<Turnstile> others = List.of();
  private final Meter meter = new Counting();
  private int seen;

  void start() {}

  int seen() {
    return seen;
  }

  int visits() {
    return ++seen;
  }

  boolean isVisited() {
    return visits() > 1;
  }

  boolean armStart(String arm) {
    return arm.isEmpty();
  }
}
