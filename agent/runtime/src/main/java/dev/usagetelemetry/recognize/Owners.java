package dev.usagetelemetry.recognize;

import dev.usagetelemetry.model.ProfileHeader;
import dev.usagetelemetry.settings.ProcessValues;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the known products that a server runs inside, such as the Hadoop around a Jetty
 * (contributing/decisions/0020).
 */
public final class Owners {

  private final Profiles profiles;
  private final ProcessValues process;

  public Owners(Profiles profiles, ProcessValues process) {
    this.profiles = profiles;
    this.process = process;
  }

  /**
   * Returns the other known products whose code is the JVM's main class or has started this server,
   * or whose start script has set a system property.
   */
  public List<ProfileHeader> of(Server server) throws IOException {
    var classes = new ArrayList<>(server.starters());
    classes.add(mainClass());
    var owners = new ArrayList<ProfileHeader>(1);
    for (var product : profiles.known()) {
      if (!product.id().equals(server.profile()) && isOwner(product, classes)) {
        owners.add(product);
      }
    }
    return owners;
  }

  private boolean isOwner(ProfileHeader product, List<String> classes) {
    for (var property : product.ownProperties()) {
      if (process.property(property) != null) {
        return true;
      }
    }
    for (var i = 0; i < classes.size() && !product.ownCode().isEmpty(); i++) {
      if (product.owns(classes.get(i))) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the JVM's main class from the launcher's command; an empty string for {@code java
   * -jar}, or if the command is unknown.
   */
  String mainClass() {
    var command = process.property("sun.java.command");
    if (command == null) {
      return "";
    }
    var blank = command.indexOf(' ');
    var first = blank < 0 ? command : command.substring(0, blank);
    return first.endsWith(".jar") ? "" : first.substring(first.indexOf('/') + 1);
  }
}
