package dev.usagetelemetry.logging;

import dev.usagetelemetry.debug.SwallowedErrors;
import dev.usagetelemetry.model.JvmClasses;
import java.lang.ref.WeakReference;
import java.util.List;

/**
 * Writes to the server's own log. Looks the log up again for each text, since servers reconfigure
 * their logging and the agent must not hold on to the server. Use it only after the server has
 * started, so that the agent does not initialize its logging.
 */
public final class ServerLog implements Output {

  private final WeakReference<ClassLoader> serverLoader;
  private final List<LogRoute> order;
  private final JvmClasses jvm;
  private final SwallowedErrors swallowed;

  /**
   * Creates the log of one server.
   *
   * @param serverLoader a class loader of the server; held weakly
   * @param order the logging frameworks to try; the first that works is used
   * @param swallowed records why a framework does not work
   */
  public ServerLog(
      ClassLoader serverLoader, List<LogRoute> order, JvmClasses jvm, SwallowedErrors swallowed) {
    this.serverLoader = new WeakReference<>(serverLoader);
    this.order = List.copyOf(order);
    this.jvm = jvm;
    this.swallowed = swallowed;
  }

  @Override
  public Reach write(String text) {
    ClassLoader loader = serverLoader.get();
    if (loader == null) {
      return Reach.NOBODY;
    }
    // Frameworks use the thread's context class loader to pick their context and load plug-ins.
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    thread.setContextClassLoader(loader);
    try {
      return write(new ServerClasses(loader, jvm), text);
    } catch (Throwable noClasses) {
      return Reach.NOBODY;
    } finally {
      thread.setContextClassLoader(before);
    }
  }

  private Reach write(ServerClasses classes, String text) {
    var inspector = new LogInspector(classes, text);
    var unwritten = Reach.NOBODY;
    for (LogRoute route : order) {
      try {
        var line = route.line(classes, text);
        if (line != null && !line.isEnabled()) {
          unwritten = Reach.LOGGER_OFF;
        } else if (line != null && inspector.of(line) != Reach.NOBODY) {
          // Try no other framework after this one, since most lead to the same appenders. Inspect
          // again after writing: only then does a stream show a failure, or a lazily created file
          // exist.
          return line.write() ? inspector.of(line) : Reach.NOBODY;
        }
      } catch (Throwable unsupported) {
        // The framework is of an unknown version, half shut down, or throws. The next route may
        // work.
        swallowed.note("logging", unsupported);
      }
    }
    return unwritten;
  }
}
