package com.example.eventstore;

/** A query over the log that runs forever. */
final class Projection {

  /** State of a projection. */
  enum State {
    STOPPED,
    RUNNING
  }

  private final String name;
  private volatile State state = State.STOPPED;

  Projection(String name) {
    this.name = name;
  }

  /** The product's own projections have names that begin with a dollar sign. */
  boolean isStandard() {
    return name.startsWith("$");
  }

  void become(State next) {
    state = next;
  }

  State state() {
    return state;
  }
}
