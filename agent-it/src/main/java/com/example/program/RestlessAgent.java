package com.example.program;

import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.security.ProtectionDomain;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** An agent that disturbs every class, or the JVM, in the way that its argument names. */
public final class RestlessAgent implements ClassFileTransformer {

  private final String what;

  private RestlessAgent(String what) {
    this.what = what;
  }

  /** Called by the JVM. */
  public static void premain(String what, Instrumentation instrumentation) {
    switch (what) {
      case "no-err" -> closeErr();
      case "turkish" -> Locale.setDefault(Locale.forLanguageTag("tr-TR"));
      case "handler" ->
          Thread.setDefaultUncaughtExceptionHandler((thread, how) -> Runtime.getRuntime().halt(9));
      default -> instrumentation.addTransformer(new RestlessAgent(what), true);
    }
    if (what.equals("retransforms")) {
      begin(instrumentation);
    }
  }

  /** Makes standard error fail from now on, like a broken pipe. */
  private static void closeErr() {
    var closed = new PrintStream(OutputStream.nullOutputStream());
    closed.close();
    System.setErr(closed);
  }

  @Override
  public byte @Nullable [] transform(
      @Nullable ClassLoader loader,
      @Nullable String name,
      @Nullable Class<?> redefined,
      @Nullable ProtectionDomain domain,
      byte[] bytes) {
    return switch (what) {
      case "copies" -> bytes.clone();
      case "throws" -> throw new IllegalStateException("told to");
      case "errs" -> throw new AssertionError("told to");
      default -> null;
    };
  }

  /** Retransforms Tomcat's core classes again and again. */
  private static void begin(Instrumentation instrumentation) {
    var thread =
        new Thread(() -> {
          for (var time = 0; time < 1000; time++) {
            for (Class<?> each : instrumentation.getAllLoadedClasses()) {
              again(instrumentation, each);
            }
          }
        });
    thread.setDaemon(true);
    thread.start();
  }

  private static void again(Instrumentation instrumentation, Class<?> type) {
    try {
      if (type.getName().startsWith("org.apache.catalina.core.")
          && instrumentation.isModifiableClass(type)) {
        instrumentation.retransformClasses(type);
      }
    } catch (Exception notNow) {
      // The next round tries again.
    }
  }
}
