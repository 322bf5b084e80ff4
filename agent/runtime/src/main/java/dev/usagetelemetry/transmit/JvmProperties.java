package dev.usagetelemetry.transmit;

import dev.usagetelemetry.file.SystemFile;
import java.io.File;
import java.io.IOException;
import java.io.StringReader;
import java.util.Properties;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Looks up a network setting as the JDK's own clients do: in the system properties, and then in the
 * Java installation's {@code net.properties}.
 */
final class JvmProperties implements UnaryOperator<@Nullable String> {

  private final File javaHome;

  JvmProperties(File javaHome) {
    this.javaHome = javaHome;
  }

  JvmProperties() {
    this(new File(System.getProperty("java.home", "")));
  }

  @Override
  public @Nullable String apply(@Nullable String name) {
    if (name == null) {
      return null;
    }
    var set = System.getProperty(name);
    return set == null ? defaults().getProperty(name) : set;
  }

  private Properties defaults() {
    var defaults = new Properties();
    try {
      // Java 8 keeps net.properties in "lib", and has no folder "conf".
      var folder = new File(javaHome, "conf").isDirectory() ? "conf" : "lib";
      var file = new File(javaHome, folder + "/net.properties");
      defaults.load(new StringReader(SystemFile.text(file)));
    } catch (IOException | IllegalArgumentException noDefaults) {
      // The JVM also ignores a net.properties that is missing or malformed.
    }
    return defaults;
  }
}
