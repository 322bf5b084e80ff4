package dev.usagetelemetry.entry;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A jar of the agent on the class path, of any release. Releases read each other's jars here, so
 * the three files that this class reads must keep their names and the columns that it uses.
 */
final class AgentJar {

  private static final String PRODUCTS = "profiles-of-the-brand=";

  /** The column of {@code profiles.heads} that has a profile's rank. */
  private static final int RANK = 5;

  private final URL premain;
  private final List<String> brand;

  /**
   * Reads the jar's brand.
   *
   * @param premain the class file of {@link Premain} in the jar
   */
  AgentJar(URL premain) throws IOException {
    this.premain = premain;
    this.brand =
        premain.getProtocol().equals("jar") ? lines("brand.properties") : new ArrayList<>();
  }

  /** Tells this jar from others. It is a text, since comparing two URLs can look up a host name. */
  String id() {
    return premain.toString();
  }

  /** Whether a vendor has built settings or profiles into it. */
  boolean isBranded() {
    return !brand.isEmpty();
  }

  /** The jar's file. */
  URL location() throws IOException {
    String path = premain.getFile();
    return new URL(path.substring(0, path.lastIndexOf("!/")));
  }

  /**
   * The internal names of the hooked classes of the products that the brand is for, or null if the
   * brand is for every server. Components are left out, since they also run in other products.
   */
  Set<String> classesOfItsProducts() throws IOException {
    Set<String> ids = new HashSet<>();
    for (String line : brand) {
      if (line.startsWith(PRODUCTS)) {
        ids.addAll(Arrays.asList(line.substring(PRODUCTS.length()).split(",", -1)));
      }
    }
    if (ids.isEmpty()) {
      return null;
    }
    for (String header : lines("profiles.heads")) {
      String[] columns = header.split("\t", -1);
      if (columns[RANK].equals("COMPONENT")) {
        ids.remove(columns[0]);
      }
    }
    Set<String> names = new HashSet<>();
    for (String hook : lines("profiles.index")) {
      String[] classAndProfile = hook.split("\t", 3);
      if (ids.contains(classAndProfile[1])) {
        names.add(classAndProfile[0]);
      }
    }
    return names;
  }

  /** The lines of a file below {@code agent/}, without empty ones and comments. */
  private List<String> lines(String file) throws IOException {
    URL url = new URL(premain, "/agent/".concat(file));
    List<String> lines = new ArrayList<>();
    try (BufferedReader in =
        new BufferedReader(new InputStreamReader(url.openStream(), StandardCharsets.UTF_8))) {
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        if (!line.isEmpty() && !line.startsWith("#")) {
          lines.add(line);
        }
      }
    }
    return lines;
  }
}
