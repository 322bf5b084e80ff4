package dev.usagetelemetry.transmit;

import dev.usagetelemetry.file.SystemFile;
import java.io.File;
import java.io.IOException;
import java.io.StringReader;
import java.util.Properties;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The JVM's settings for connections, as its own clients see them: system properties, and for those
 * that are not set the defaults in {@code conf/net.properties} of the Java installation.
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
