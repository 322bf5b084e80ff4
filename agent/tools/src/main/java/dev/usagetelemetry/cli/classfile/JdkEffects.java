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
   * Matches the classes that are treated as collections which may hold a server's state: everything
   * in and below {@code java.util}, except iterators, streams, functions and a few others.
   */
  private static final Pattern COLLECTION =
      Pattern.compile(
          "java/util/(?!(?:List)?Iterator|Enumeration|Optional|Comparator|UUID|regex/|stream/|function/).*");

  /**
   * The JDK methods that never count as side effects, because harmless getters call them to create
   * an object, cache a value or read under a lock.
   */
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
   * Returns whether a JDK method's name suggests a side effect. Constructors and the methods for
   * locking and caching do not count.
   */
  static boolean hasSideEffect(String method, String descriptor) {
    return !ALLOWED.contains(method)
        && MethodNames.hasSideEffects(method, Type.getArgumentTypes(descriptor).length);
  }
}
