package dev.usagetelemetry.entry;

import java.nio.file.Files;
import java.nio.file.Path;

/** Answers as the releases 1.0.0 to 1.4.0 do, which do not know the question "optout". */
public class Premain {

  private static String state;
  private static boolean isOptedOut;

  public static void premain(String arguments) {
    state = arguments;
  }

  public static void agentmain(String arguments) throws Exception {
    if (arguments.startsWith("?status:")) {
      var consent = state.equals("started") ? ", \"optedOut\": " + isOptedOut : "";
      var file = Path.of(arguments.substring("?status:".length()));
      Files.writeString(file, "{\"state\": \"" + state + "\"" + consent + "}");
    } else if (!arguments.startsWith("?")) {
      System.out.println("attached with " + arguments);
      isOptedOut = arguments.equals("optout=true");
    }
  }
}
