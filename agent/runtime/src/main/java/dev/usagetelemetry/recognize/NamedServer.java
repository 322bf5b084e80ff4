package dev.usagetelemetry.recognize;

import dev.usagetelemetry.model.Ids;
import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.model.Profile.Rank;
import dev.usagetelemetry.model.ProfileHeader;
import dev.usagetelemetry.model.VersionText;
import dev.usagetelemetry.profile.ProfileException;
import dev.usagetelemetry.profile.ProfileReader;
import dev.usagetelemetry.settings.Settings;
import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import org.jspecify.annotations.Nullable;

/**
 * Generates the profile for a server that no profile knows but that the setting {@code product}
 * names. The profile treats listening on a socket as the server's start, and adds only the version
 * to the message.
 */
public final class NamedServer {

  /**
   * The id of the profile that is generated for a server which the setting {@code product} names.
   */
  public static final String ID = "named-in-the-settings";

  /**
   * The template of the generated profile. It hooks the methods in which the JDK and Netty's native
   * transports begin to listen.
   */
  private static final String PROFILE =
      """
      {
        "id": "%s",
        "product": "named by its operator",
        "capture": {
          "listener": {
            "on": [
              "exit of sun.nio.ch.ServerSocketChannelImpl.bind(java.net.SocketAddress, int)",
              "exit of sun.nio.ch.AsynchronousServerSocketChannelImpl.bind(java.net.SocketAddress, int)",
              "exit of java.net.ServerSocket.bind(java.net.SocketAddress, int)",
              "exit of io.netty.channel.unix.Socket.listen(int)"
            ],
            "means": "started"
          }
        },
        "message": { %s }
      }
      """;

  /**
   * The profile ids of libraries that do not report if the setting {@code product} names the server
   * built on them. The operator asks for that server's version, and not for the library's.
   */
  private static final List<String> BUILT_ON = List.of("helidon", "netty", "pekko-http");

  private NamedServer() {}

  /**
   * Returns whether the settings name a server and ask for its first message within a minute, as
   * somebody does who tries the agent. That server then need not wait a minute for a known one.
   */
  public static boolean isNamedInTrial(Settings settings) {
    return settings.product().isPresent()
        && settings.brandedFor().isEmpty()
        && wantsQuickFirstReport(settings);
  }

  public static boolean wantsQuickFirstReport(Settings settings) {
    return settings.firstReport().isPresent() && settings.firstReport().get().toMinutes() < 1;
  }

  /**
   * Returns the generated profile for the server that the setting {@code product} names. Empty
   * without that setting, and in a vendor's jar that is built for specific profiles.
   */
  public static Optional<Profile> of(Settings settings) throws IOException {
    if (settings.product().isEmpty() || !settings.brandedFor().isEmpty()) {
      // No product is named, or this is a vendor's jar for specific products, where the setting
      // only renames them.
      return Optional.empty();
    }
    return Optional.of(
        of(settings.product().get(), settings.version().orElseGet(NamedServer::ofTheMainJar)));
  }

  /**
   * Generates the profile of a server with this name. It reports the version unless that is null.
   */
  public static Profile of(String product, @Nullable String version) throws IOException {
    var text =
        version == null
            ? ""
            : "\"version\": { \"version\": \"'%s'\", \"about\": \"Version of the server\" }"
                .formatted(version);
    var header =
        new ProfileHeader(
            ID,
            product,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            false,
            false,
            Ids.NONE,
            Rank.UNKNOWN,
            BUILT_ON,
            List.of(),
            List.of(),
            List.of(),
            false);
    try {
      return ProfileReader.read(PROFILE.formatted(ID, text)).with(header);
    } catch (ProfileException impossible) {
      throw new IOException("our own profile cannot be read", impossible);
    }
  }

  /**
   * Returns the manifest version of the only jar on the class path, as with {@code java -jar}; null
   * for any other class path, or if there is no usable version.
   */
  private static @Nullable String ofTheMainJar() {
    var classPath = System.getProperty("java.class.path", "");
    if (!classPath.endsWith(".jar") || classPath.indexOf(File.pathSeparatorChar) >= 0) {
      return null;
    }
    try (var jar = new JarFile(classPath, false)) {
      var manifest = jar.getManifest();
      var version =
          manifest == null
              ? null
              : manifest.getMainAttributes().getValue(Attributes.Name.IMPLEMENTATION_VERSION);
      // Reject a version of four short numbers, since it may be an IP address.
      return version == null
          ? null
          : VersionText.find(version).filter(text -> !VersionText.mayBeAddress(text)).orElse(null);
    } catch (IOException | RuntimeException unreadable) {
      return null;
    }
  }
}
