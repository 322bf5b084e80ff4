package dev.usagetelemetry.cli;

import java.io.Console;

/** Shows on standard error what a slow command is doing, but only in a terminal. */
public final class Progress {

  private static final boolean TERMINAL = isTerminal();

  private Progress() {}

  /** From Java 22 on, there is always a console, which knows whether it is a terminal. */
  @SuppressWarnings("SystemConsoleNull") // isTerminal is called, too
  private static boolean isTerminal() {
    var console = System.console();
    if (console == null) {
      return false;
    }
    try {
      return (Boolean) Console.class.getMethod("isTerminal").invoke(console);
    } catch (ReflectiveOperationException olderThan22) {
      return true;
    }
  }

  /** Shows the current step in place of the last one. */
  public static void show(String what) {
    if (TERMINAL) {
      System.err.print("\r" + what + " ...");
      System.err.flush();
    }
  }

  /** Clears the line. */
  public static void done() {
    if (TERMINAL) {
      System.err.print("\r\033[K");
      System.err.flush();
    }
  }
}
