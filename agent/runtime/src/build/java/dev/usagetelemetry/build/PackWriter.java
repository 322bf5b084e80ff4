package dev.usagetelemetry.build;

import dev.usagetelemetry.entry.Pack;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Paths;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A build step that packs the agent's classes: those that load while a server starts into one
 * {@link Pack}, and the rest of each folder below {@code agent/} into another. It leaves the files
 * in {@code agent/} itself as they are, since a vendor's jar replaces them.
 */
public final class PackWriter {

  /**
   * The folder of the Java 8 backports. They all go into the startup pack for old JVMs, since a
   * start needs many of them and they are small.
   */
  private static final String BACKPORTS = "dev/usagetelemetry/java8/";

  /**
   * A pack up to this size is merged into the startup pack, of which that is about three percent.
   */
  private static final int MAX_SMALL_PACK_BYTES = 16 * 1024;

  private PackWriter() {}

  /**
   * Replaces the files with packs.
   *
   * @param arguments the folder with the future content of the jar, and the file that lists the
   *     classes which load while a server starts
   */
  public static void main(String[] arguments) throws IOException {
    File layout = new File(arguments[0]);
    Map<String, byte[]> ofAStart = new TreeMap<>();
    Map<String, byte[]> lowered = new TreeMap<>();
    for (String type : Files.readAllLines(Paths.get(arguments[1]))) {
      String name = type.replace('.', '/') + ".classdata";
      ofAStart.put(name, readAndDelete(new File(layout, "agent/" + name)));
      lowered.put(name, readAndDelete(new File(layout, "agent/" + Pack.LOWERED + name)));
    }
    for (File backport : childrenOf(new File(layout, "agent/" + Pack.LOWERED + BACKPORTS))) {
      lowered.put(BACKPORTS + backport.getName(), readAndDelete(backport));
    }
    Map<String, Map<String, byte[]>> packs = new TreeMap<>();
    for (File child : childrenOf(new File(layout, "agent"))) {
      if (child.isDirectory()) {
        collect(child, child.getName(), packs);
      }
    }
    moveSmallPacks(packs, ofAStart);
    packs.put(Pack.STARTUP, ofAStart);
    packs.put(Pack.LOWERED_STARTUP, lowered);
    for (Map.Entry<String, Map<String, byte[]>> pack : packs.entrySet()) {
      Files.write(new File(layout, Pack.entryOf(pack.getKey())).toPath(), packed(pack.getValue()));
    }
  }

  /**
   * Moves the few classes that are left of a package into the startup pack, since every JVM that
   * has the agent attached pays for each entry of the jar. Older JVMs find their copies among the
   * classes for Java 8.
   */
  private static void moveSmallPacks(
      Map<String, Map<String, byte[]>> packs, Map<String, byte[]> ofAStart) {
    for (String folder : List.copyOf(packs.keySet())) {
      Map<String, byte[]> files = packs.getOrDefault(folder, Map.of());
      if (folder.startsWith("dev/")
          && files.keySet().stream().allMatch(name -> name.endsWith(".classdata"))
          && files.values().stream().mapToInt(file -> file.length).sum() <= MAX_SMALL_PACK_BYTES) {
        files.forEach((name, file) -> ofAStart.put(folder + "/" + name, file));
        packs.remove(folder);
      }
    }
  }

  private static void collect(File folder, String path, Map<String, Map<String, byte[]>> packs)
      throws IOException {
    for (File child : childrenOf(folder)) {
      String name = path + "/" + child.getName();
      if (child.isDirectory()) {
        collect(child, name, packs);
      } else {
        int end = Pack.endOfFolder(name);
        packs
            .computeIfAbsent(name.substring(0, end), first -> new TreeMap<>())
            .put(name.substring(end + 1), readAndDelete(child));
      }
    }
    Files.delete(folder.toPath());
  }

  private static byte[] readAndDelete(File file) throws IOException {
    byte[] bytes = Files.readAllBytes(file.toPath());
    Files.delete(file.toPath());
    return bytes;
  }

  /**
   * Serializes files into a pack, in the order of the map. Callers sort the files by name, so that
   * two builds give the same bytes.
   */
  public static byte[] packed(Map<String, byte[]> files) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    out.writeInt(files.size());
    for (Map.Entry<String, byte[]> file : files.entrySet()) {
      out.writeUTF(file.getKey());
      out.writeInt(file.getValue().length);
    }
    for (byte[] content : files.values()) {
      out.write(content);
    }
    return bytes.toByteArray();
  }

  private static File[] childrenOf(File folder) throws IOException {
    File[] children = folder.listFiles();
    if (children == null) {
      throw new IOException(folder + " cannot be listed");
    }
    return children;
  }
}
