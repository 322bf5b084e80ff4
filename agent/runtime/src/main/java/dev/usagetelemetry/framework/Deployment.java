package dev.usagetelemetry.framework;

import dev.usagetelemetry.capture.CapturedObjects;
import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.model.JvmClasses;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;

/**
 * An application that runs inside another product's server with its own copy of a framework, such
 * as a Spring application in Tomcat. The framework's version may differ between applications.
 *
 * @param classes only the classes that the application has loaded, since searching the whole JVM
 *     for each application takes too long
 */
public record Deployment(CapturedObjects captured, JvmClasses classes) {

  /** Returns a deployment for each copy of a framework that has an open application context. */
  public static List<Deployment> open(
      CapturedObjects all, List<Hook> configurationHooks, JvmClasses jvm) {
    var deployments = new ArrayList<Deployment>();
    var copies = new HashSet<Class<?>>();
    for (var hook : configurationHooks) {
      for (var context : all.all(hook.slot())) {
        if (SpringContexts.isOpen(context)) {
          var own = jvm.initiatedBy(context.getClass().getClassLoader());
          var woven = JvmClasses.ofName(hook.className(), own);
          if (woven != null && copies.add(woven)) {
            deployments.add(new Deployment(new CapturedObjects(all, woven), () -> own));
          }
        }
      }
    }
    return deployments;
  }
}
