package dev.usagetelemetry.it.shop;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What an operator has written for one start of a shop. */
public final class Setup {

  private final Map<String, String> files = new TreeMap<>();
  final Map<String, String> variables = new TreeMap<>();
  final List<String> arguments = new ArrayList<>();

  /** Elements of {@code web.xml}. */
  final StringBuilder descriptor = new StringBuilder();

  /** Sets up a shop whose active profile is {@code prod}, and that says nothing about us. */
  public Setup() {
    line("application.properties", "spring.profiles.active=prod");
    line("application.yml", "shop: open");
    variables.put("MICRONAUT_ENVIRONMENTS", "prod");
  }

  /** Adds a line to {@code application.properties}. */
  public Setup withProperty(String line) {
    line("application.properties", line);
    return this;
  }

  /** Adds to a file in the place where the framework looks for its configuration. */
  void line(String file, String text) {
    files.merge(file, text + "\n", String::concat);
  }

  /** Each has a variable of its own, since a control holds several with different values. */
  String placeholderFor(String value) {
    var variable = "SHOP_CHOICE" + variables.size();
    variables.put(variable, value);
    return "${" + variable + ":" + value + "}";
  }

  /** Writes the files into a folder, and returns it. */
  Path writeTo(Path folder) throws IOException {
    Files.createDirectories(folder);
    for (var file : files.entrySet()) {
      Files.writeString(folder.resolve(file.getKey()), file.getValue());
    }
    return folder;
  }
}
