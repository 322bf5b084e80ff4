package dev.usagetelemetry.logging;

import dev.usagetelemetry.capture.CapturedObjects;
import dev.usagetelemetry.capture.LiveDeployments;
import dev.usagetelemetry.debug.SwallowedErrors;
import dev.usagetelemetry.model.JvmClasses;
import dev.usagetelemetry.reflect.EndedLoaders;
import java.lang.ref.WeakReference;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes to the server's own log. Looks the log up again for each text, since servers reconfigure
 * their logging and the agent must not hold on to the server. Use it only after the server has
 * started, so that the agent does not initialize its logging.
 */
public final class ServerLog implements Output {

  private final WeakReference<ClassLoader> serverLoader;
  private final WeakReference<ClassLoader> launchedLoader;
  private final CapturedObjects captured;
  private final List<LogRoute> order;
  private final JvmClasses jvm;
  private final SwallowedErrors swallowed;

  /**
   * Creates the log of one server.
   *
   * @param serverLoader a class loader of the server; held weakly
   * @param launchedLoader the loader that a launcher has made for the server, if it is another one;
   *     held weakly
   * @param captured has the war whose log follows once the server's loader has ended
   * @param order the logging frameworks to try
   * @param swallowed records why a framework does not work
   */
  public ServerLog(
      ClassLoader serverLoader,
      @Nullable ClassLoader launchedLoader,
      CapturedObjects captured,
      List<LogRoute> order,
      JvmClasses jvm,
      SwallowedErrors swallowed) {
    this.serverLoader = new WeakReference<>(serverLoader);
    this.launchedLoader = new WeakReference<>(launchedLoader);
    this.captured = captured;
    this.order = List.copyOf(order);
    this.jvm = jvm;
    this.swallowed = swallowed;
  }

  @Override
  public Reach write(String text) {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    try {
      var loader = serverLoader.get();
      if (loader == null || EndedLoaders.includes(loader)) {
        loader = new LiveDeployments(captured, jvm).anyLoader();
      }
      var choice = choose(loader, text);
      var launched = launchedLoader.get();
      // A log file on the class path keeps the texts, since a plug-in may have opened the port.
      if (launched != null && !EndedLoaders.includes(launched) && !choice.hasMoreThanConsole()) {
        var behindLauncher = choose(launched, text);
        choice = behindLauncher.replaces(choice) ? behindLauncher : choice;
      }
      return choice.write();
    } catch (Throwable noClasses) {
      return Reach.NOBODY;
    } finally {
      thread.setContextClassLoader(before);
    }
  }

  private LogChoice choose(ClassLoader loader, String text) {
    return new LogChoice(new ServerClasses(loader, jvm), order, text, swallowed);
  }
}
