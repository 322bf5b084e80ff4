package dev.usagetelemetry.it.document;

import java.util.ArrayList;
import java.util.regex.Pattern;

/** Makes what a command prints comparable with what a document shows. */
public final class Printed {
  private static final Pattern OF_THIS_MACHINE =
      Pattern.compile(
          "(\"(?:uptime|coreCount|is\\w+|processorArchitecture|total(?:DiskSpace|Memory))\": )[^,\\n]+");

  private static final Pattern ID = Pattern.compile("[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}");

  private static final Pattern TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT[\\d:]{8}Z");

  /** The number grows with each built-in server. */
  private static final Pattern PRODUCTS = Pattern.compile("for \\d+ products");

  private Printed() {}

  /** Removes times and figures of the machine, and numbers the ids in order of appearance. */
  public static String normalize(String text) {
    var ids = new ArrayList<String>();
    var timeless = TIME.matcher(text).replaceAll("TIME");
    var general = PRODUCTS.matcher(timeless).replaceAll("for N products");
    return ID.matcher(OF_THIS_MACHINE.matcher(general).replaceAll("$1"))
        .replaceAll(id -> {
          if (!ids.contains(id.group())) {
            ids.add(id.group());
          }
          return "id " + ids.indexOf(id.group());
        });
  }
}
