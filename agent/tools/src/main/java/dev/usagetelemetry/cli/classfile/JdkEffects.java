package dev.usagetelemetry.cli.classfile;

import dev.usagetelemetry.profile.MethodNames;
import java.util.Set;
import java.util.regex.Pattern;
import net.bytebuddy.jar.asm.Type;

/**
 * Decides which calls into the JDK count as side effects. All class names here are internal names,
 * with slashes.
 */
final class JdkEffects {

  /** Matches the JDK classes that can affect threads, files, the network or the process. */
  private static final Pattern OUTSIDE =
      Pattern.compile(
          "java/(?:lang/(?:Object|Thread|Runtime|Process(?:Builder)?|System)"
              + "|io/(?!ByteArray|String)(?:File|RandomAccess|.*(?:Stream|Writer)$).*"
              + "|net/(?!URI$).*|nio/(?:channels|file)/.*"
              + "|util/concurrent/(?!TimeUnit|Concurrent.*Map).*)");

  private static final Pattern OPENED_BY_CONSTRUCTOR =
      Pattern.compile("java/(?:io/(?:File(?:In|Out|Re|Wr).*|RandomAccessFile)|net/.*Socket)");

  /**
   * Matches the classes of {@code java.util} that can hold a server's state, such as maps and
   * lists. It excludes iterators, streams, functions and immutable values.
   */
  private static final Pattern COLLECTION =
      Pattern.compile(
          "java/util/(?!(?:List)?Iterator|Enumeration|Optional|Comparator|UUID|regex/|stream/|function/).*");

  /** Methods that harmless getters call, to cache a value or to read under a lock. */
  private static final Set<String> ALLOWED =
      Set.of("<init>", "computeIfAbsent", "lock", "tryLock", "unlock");

  private JdkEffects() {}

  static boolean reachesOutside(String type) {
    return OUTSIDE.matcher(type).matches();
  }

  static boolean isOpenedByConstructor(String type) {
    return OPENED_BY_CONSTRUCTOR.matcher(type).matches();
  }

  static boolean isCollection(String type) {
    return COLLECTION.matcher(type).matches();
  }

  /**
   * Returns whether a method's name suggests a side effect. The caller has already found that its
   * class is a collection, or can affect threads, files or the network.
   */
  static boolean hasSideEffect(String method, String descriptor) {
    return !ALLOWED.contains(method)
        && MethodNames.hasSideEffects(method, Type.getArgumentTypes(descriptor).length);
  }
}
