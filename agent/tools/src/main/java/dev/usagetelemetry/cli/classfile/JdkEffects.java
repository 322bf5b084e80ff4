package dev.usagetelemetry.cli.classfile;

import dev.usagetelemetry.profile.MethodNames;
import java.util.Set;
import java.util.regex.Pattern;
import net.bytebuddy.jar.asm.Type;

/** Which calls into the JDK can act. Classes have their internal names, with slashes. */
final class JdkEffects {

  /** JDK classes whose methods can act on more than the values that a method has made itself. */
  private static final Pattern OUTSIDE =
      Pattern.compile(
          "java/(?:lang/(?:Object|Thread|Runtime|Process(?:Builder)?|System)"
              + "|io/(?!ByteArray|String)(?:File|RandomAccess|.*(?:Stream|Writer)$).*"
              + "|net/(?!URI$).*|nio/(?:channels|file)/.*"
              + "|util/concurrent/(?!TimeUnit|Concurrent.*Map).*)");

  private static final Pattern OPENED_BY_CONSTRUCTOR =
      Pattern.compile("java/(?:io/(?:File(?:In|Out|Re|Wr).*|RandomAccessFile)|net/.*Socket)");

  /** What holds a server's state in {@code java.util}: not its values, views and functions. */
  private static final Pattern COLLECTION =
      Pattern.compile(
          "java/util/(?!(?:List)?Iterator|Enumeration|Optional|Comparator|UUID|regex/|stream/|function/).*");

  /** Calls that getters make to compute a value once, or to read it at one moment. */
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

  /** Whether a method of a collection, or of a class that reaches outside, does more than read. */
  static boolean acts(String method, String descriptor) {
    return !ALLOWED.contains(method)
        && MethodNames.acts(method, Type.getArgumentTypes(descriptor).length);
  }
}
