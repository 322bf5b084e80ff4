package dev.usagetelemetry.cli;

import java.io.Console;

/** Shows on standard error what a slow command is doing, but only in a terminal. */
public final class Progress {

  private static final boolean TERMINAL = isTerminal();

  private Progress() {}

  /**
   * Returns whether the output goes to a terminal. From Java 22 on, a console exists even without a
   * terminal, so {@code Console.isTerminal} has to be asked.
   */
  @SuppressWarnings("SystemConsoleNull") // A non-null console is also tested with isTerminal.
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

  public static void show(String what) {
    if (TERMINAL) {
      System.err.print("\r" + what + " ...");
      System.err.flush();
    }
  }

  public static void done() {
    if (TERMINAL) {
      System.err.print("\r\033[K");
      System.err.flush();
    }
  }
}
