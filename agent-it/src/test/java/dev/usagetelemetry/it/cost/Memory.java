package dev.usagetelemetry.it.cost;

import dev.usagetelemetry.it.process.JavaProcess;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The memory of a JVM: objects that are live after full collections, and native memory by category.
 *
 * @param live bytes
 * @param natively committed, in KB
 */
public record Memory(long live, Map<String, Long> natively) {

  private static final Pattern TOTAL = Pattern.compile("Total +\\d+ +(\\d+)");
  private static final Pattern CATEGORY =
      Pattern.compile("- +([A-Z][A-Za-z ]+) \\(reserved=\\d+KB, committed=(\\d+)KB\\)");

  /** The option that makes a JVM track its native memory. */
  public static final String TRACKED = "-XX:NativeMemoryTracking=summary";

  /** Measures a running JVM: a histogram of live objects collects garbage first. */
  public static Memory of(JavaProcess process) throws IOException {
    // The second collection frees objects that the first one has released.
    jcmd(process, "GC.class_histogram");
    var total = TOTAL.matcher(jcmd(process, "GC.class_histogram"));
    if (!total.find()) {
      throw new AssertionError("a histogram has no total");
    }
    var natively = new TreeMap<String, Long>();
    var categories = CATEGORY.matcher(jcmd(process, "VM.native_memory", "summary", "scale=KB"));
    while (categories.find()) {
      natively.put(categories.group(1), Long.parseLong(categories.group(2)));
    }
    return new Memory(Long.parseLong(total.group(1)), natively);
  }

  /** How much more memory this one has, with the categories of native memory that differ. */
  public Memory minus(Memory other) {
    var more = new TreeMap<String, Long>();
    for (var category : natively.entrySet()) {
      var difference = category.getValue() - other.natively.getOrDefault(category.getKey(), 0L);
      if (difference != 0) {
        more.put(category.getKey(), difference);
      }
    }
    return new Memory(live - other.live, more);
  }

  private static String jcmd(JavaProcess process, String... words) throws IOException {
    return process.tool(
        "jcmd",
        Stream.concat(Stream.of(process.pidOfJvm()), Stream.of(words)).toArray(String[]::new));
  }
}
