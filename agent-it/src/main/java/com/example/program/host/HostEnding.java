package com.example.program.host;

import java.util.ArrayList;
import java.util.Locale;

/** Ways in which a program ends. */
enum HostEnding {
  /** The main method returns. */
  STOP {
    @Override
    void run() {}
  },
  /** The main method throws after everything else has stopped. */
  THROW {
    @Override
    void run() {
      throw new IllegalStateException("told to");
    }
  },
  /** The program exits without stopping anything first. */
  EXIT {
    @Override
    void run() {
      System.exit(3);
    }
  },
  /** No shutdown hook runs. */
  HALT {
    @Override
    void run() {
      Runtime.getRuntime().halt(4);
    }
  },
  /** A shutdown hook halts the JVM before the other hooks are done. */
  HALT_IN_HOOK {
    @Override
    void run() {
      Runtime.getRuntime().addShutdownHook(new Thread(() -> Runtime.getRuntime().halt(5)));
      System.exit(3);
    }
  },
  /** A shutdown hook throws. */
  THROW_IN_HOOK {
    @Override
    void run() {
      Runtime.getRuntime()
          .addShutdownHook(
              new Thread(() -> {
                throw new IllegalStateException("told to");
              }));
      System.exit(3);
    }
  },
  /** The program fills the heap completely, then releases it. */
  EXHAUST {
    @Override
    void run() {
      var held = new ArrayList<byte[]>();
      while (!held.contains(null)) {
        held.add(new byte[1 << 20]);
      }
    }
  };

  abstract void run();

  static HostEnding of(String path) {
    return valueOf(path.toUpperCase(Locale.ROOT).replace('-', '_'));
  }
}
