package com.example.eventstore;

import java.util.concurrent.atomic.AtomicReference;

/** A part of the node that starts and stops with it. */
abstract class Component {

  /** Phase in the component's life cycle. */
  enum Phase {
    CREATED,
    RUNNING,
    STOPPED
  }

  private final String name;
  private final AtomicReference<Phase> phase = new AtomicReference<>(Phase.CREATED);

  Component(String name) {
    this.name = name;
  }

  /** Starts it once; a second call does nothing. */
  void start() {
    if (phase.compareAndSet(Phase.CREATED, Phase.RUNNING)) {
      onStart();
    }
  }

  /** Stops it once; a second call does nothing. */
  void stop() {
    if (phase.compareAndSet(Phase.RUNNING, Phase.STOPPED)) {
      onStop();
    }
  }

  /** Starts a component of this kind. */
  protected abstract void onStart();

  /** Stops a component of this kind. */
  protected void onStop() {}
}
