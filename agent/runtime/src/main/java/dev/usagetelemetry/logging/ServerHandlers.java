package dev.usagetelemetry.logging;

import dev.usagetelemetry.reflect.Reflected;
import java.nio.file.Path;
import java.util.Collection;
import java.util.logging.Handler;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether a person can read a text through the custom {@code java.util.logging} handlers
 * of GlassFish, Payara, Airlift and Open Liberty.
 */
final class ServerHandlers {

  private static final String LIBERTY = "com.ibm.ws.logging.internal.impl.BaseTraceService";

  private ServerHandlers() {}

  /**
   * Returns whether a person can read the output of a server's custom log handler, not counting its
   * formatter; {@code UNKNOWN} for an unrecognized handler.
   */
  static Reach of(Handler handler, String text) throws ReflectiveOperationException {
    var name = handler.getClass().getName();
    return switch (name) {
      case "org.glassfish.main.jul.handler.GlassFishLogHandler" -> ofGlassFish(handler);
      // Payara's handler. Its outer stream only counts bytes, so inspect the stream behind it.
      case "com.sun.enterprise.server.logging.GFFileHandler" ->
          Boolean.TRUE.equals(Reflected.field(handler, "logToFile"))
              ? StreamInspector.of(Reflected.field(Reflected.field(handler, "meter"), "out"))
              : Reach.NOBODY;
      case "io.airlift.log.OutputStreamHandler" ->
          StreamInspector.of(Reflected.field(handler, "writer"));
      case "io.airlift.log.BufferedHandler" ->
          ofName(
              Reflected.fieldOrNull(
                  Reflected.field(handler, "messageOutput"), "currentOutputFile"));
      default ->
          name.startsWith(LIBERTY + "$")
              ? ofLiberty(Reflected.field(handler, "this$0"), text)
              : Reach.UNKNOWN;
    };
  }

  /**
   * Returns whether a person can read what GlassFish's log handler gets; {@code NOBODY} unless its
   * writer thread is alive. That thread ends if the handler is disabled, and sometimes right after
   * the start.
   */
  private static Reach ofGlassFish(Handler handler) throws ReflectiveOperationException {
    return Reflected.fieldOrNull(handler, "pump") instanceof Thread pump && pump.isAlive()
        ? StreamInspector.of(Reflected.field(handler, "logFileManager"))
        : Reach.NOBODY;
  }

  /**
   * Returns whether a person can read a log file that is known only by its path, since its channel
   * hides the descriptor; unknown unless it is a regular file.
   */
  private static Reach ofName(@Nullable Object file) {
    return file instanceof Path path && path.toFile().isFile()
        ? Descriptors.ofReadableFile(path.toFile())
        : Reach.UNKNOWN;
  }

  /**
   * Returns whether a person can read the text in Open Liberty's messages.log, which keeps texts
   * whole but can be configured to hide some or all of them.
   */
  private static Reach ofLiberty(Object service, String text) throws ReflectiveOperationException {
    for (var hidden : (Collection<?>) Reflected.field(service, "hideMessageids")) {
      if (text.startsWith(hidden.toString())) {
        return Reach.NOBODY;
      }
    }
    var readers = Reflected.field(Reflected.field(service, "logConduit"), "synchronousHandlerSet");
    return service.getClass().getName().equals(LIBERTY)
            && ((Collection<?>) readers).contains(Reflected.field(service, "messageLogHandler"))
        ? StreamInspector.of(
            Reflected.field(Reflected.field(service, "messagesLog"), "currentFileStream"))
        : Reach.UNKNOWN;
  }
}
