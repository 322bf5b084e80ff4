package dev.usagetelemetry.profile;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The JDK methods that a profile can call: those that return what an object already holds. It is an
 * allow-list, so that future JDK methods are refused, and it also applies to a server's overrides.
 */
public final class JdkReaders {

  private static final String ITERABLE = "java.lang.Iterable";

  /**
   * The allowed JDK methods: each line has a type, then its methods as name/number of arguments. Of
   * a URL, only the scheme is allowed, to show whether there is TLS. Of the last five types, only a
   * server's implementation can be called: the JDK's, such as {@code DirectoryStream} and {@code
   * ServiceLoader}, may have side effects.
   */
  private static final Map<String, String> READERS =
      """
      java.lang.Object getClass/0 toString/0
      java.lang.Class getName/0 getSimpleName/0 getPackageName/0 isInterface/0
      java.lang.Enum name/0 ordinal/0
      java.lang.Record
      java.lang.Number byteValue/0 shortValue/0 intValue/0 longValue/0 doubleValue/0
      java.lang.Boolean booleanValue/0
      java.lang.CharSequence length/0 isEmpty/0
      java.lang.String isBlank/0 startsWith/1 endsWith/1 contains/1 equalsIgnoreCase/1 \
          toLowerCase/0 toUpperCase/0 strip/0 trim/0 split/1 isEmpty/0
      java.lang.Thread getName/0 getId/0 threadId/0 getState/0 isAlive/0 isDaemon/0 \
          getPriority/0
      java.security.Principal getName/0
      java.nio.channels.Channel isOpen/0
      javax.net.ssl.SSLContext getProtocol/0
      java.util.Collection size/0 isEmpty/0 contains/1 iterator/0 stream/0
      java.util.List get/1
      java.util.Map size/0 isEmpty/0 get/1 getOrDefault/2 containsKey/1 containsValue/1 keySet/0 \
          values/0 entrySet/0
      java.util.Map$Entry getKey/0 getValue/0
      java.util.concurrent.ConcurrentHashMap mappingCount/0 keys/0 elements/0
      java.util.Dictionary size/0 isEmpty/0 get/1 keys/0 elements/0
      java.util.Properties getProperty/1 getProperty/2
      java.util.SortedMap firstKey/0 lastKey/0
      java.util.NavigableMap firstEntry/0 lastEntry/0
      java.util.SortedSet first/0 last/0
      java.util.Queue peek/0
      java.util.Deque peekFirst/0 peekLast/0 getFirst/0 getLast/0
      java.util.BitSet cardinality/0 isEmpty/0 get/1
      java.util.Optional isPresent/0 isEmpty/0
      java.util.concurrent.atomic.LongAdder sum/0
      java.util.concurrent.atomic.LongAccumulator get/0
      java.util.concurrent.atomic.DoubleAdder sum/0
      java.util.concurrent.atomic.AtomicIntegerArray length/0 get/1
      java.util.concurrent.atomic.AtomicLongArray length/0 get/1
      java.util.concurrent.atomic.AtomicReferenceArray length/0 get/1
      java.util.concurrent.atomic.AtomicMarkableReference getReference/0
      java.util.concurrent.atomic.AtomicStampedReference getReference/0
      java.util.concurrent.Future isDone/0 isCancelled/0
      java.util.concurrent.BlockingQueue remainingCapacity/0
      java.util.concurrent.CountDownLatch getCount/0
      java.util.concurrent.Semaphore availablePermits/0
      java.util.concurrent.ExecutorService isShutdown/0 isTerminated/0
      java.util.concurrent.ThreadPoolExecutor getPoolSize/0 getCorePoolSize/0 \
          getMaximumPoolSize/0 getLargestPoolSize/0 getActiveCount/0 getTaskCount/0 \
          getCompletedTaskCount/0 getQueue/0
      java.util.concurrent.ForkJoinPool getParallelism/0 getPoolSize/0 getActiveThreadCount/0 \
          getRunningThreadCount/0 getQueuedTaskCount/0 getQueuedSubmissionCount/0
      java.util.concurrent.locks.ReentrantLock isLocked/0
      java.time.Duration toDays/0 toHours/0 toMinutes/0 toSeconds/0 toMillis/0 toNanos/0 \
          getSeconds/0 getNano/0 isZero/0 isNegative/0
      java.time.Instant getEpochSecond/0 toEpochMilli/0 getNano/0
      java.util.Date getTime/0
      java.util.concurrent.TimeUnit toMillis/1 toSeconds/1
      java.net.URI getScheme/0
      java.net.URL getProtocol/0
      java.net.InetSocketAddress getPort/0 isUnresolved/0
      java.net.ServerSocket getLocalPort/0 isBound/0 isClosed/0
      java.nio.charset.Charset name/0
      java.util.logging.Level getName/0 intValue/0
      java.util.concurrent.CompletableFuture isCompletedExceptionally/0
      java.net.InetAddress isLoopbackAddress/0 isAnyLocalAddress/0
      java.lang.Iterable iterator/0
      java.util.function.Supplier get/0
      java.util.function.BooleanSupplier getAsBoolean/0
      java.util.function.IntSupplier getAsInt/0
      java.util.function.LongSupplier getAsLong/0
      """
          .lines()
          .map(line -> line.split(" ", 2))
          .collect(Collectors.toMap(line -> line[0], line -> " " + line[line.length - 1] + " "));

  /**
   * The return types that suggest side effects: void, and resources that a method opens or starts.
   * A profile may not call such a method.
   */
  private static final String FORBIDDEN_RESULT_TYPES =
      " void java.lang.Void java.io.InputStream java.io.OutputStream java.io.Reader java.io.Writer"
          + " java.nio.channels.Channel java.net.Socket java.net.ServerSocket"
          + " java.net.URLConnection java.lang.Process java.lang.ProcessBuilder"
          + " java.sql.Connection java.sql.Statement java.sql.ResultSet ";

  private static final String SUPPLIERS = "java.util.function.";

  private JdkReaders() {}

  /**
   * Returns whether a profile may call a method that a JDK type declares.
   *
   * @param type the binary name, with dots and {@code $}
   */
  public static boolean isReader(String type, String method, int arguments) {
    var readers = READERS.get(type);
    return readers != null && readers.contains(" " + method + "/" + arguments + " ");
  }

  /**
   * Returns whether any JDK type has an allowed method with this name and number of arguments. Used
   * if the object's type is unknown.
   */
  public static boolean isReaderOfAnyType(String method, int arguments) {
    return READERS.keySet().stream().anyMatch(type -> isReader(type, method, arguments));
  }

  /**
   * Returns whether a profile may call the methods of this JDK interface only on a server's own
   * implementation, since the JDK's may have side effects.
   */
  public static boolean isOnlyForServers(String type) {
    return type.startsWith(SUPPLIERS) || type.equals(ITERABLE);
  }

  /**
   * Returns whether a return type shows that a method has side effects: void, or a resource that
   * the method has just opened.
   */
  public static boolean isForbiddenResult(String resultType) {
    return FORBIDDEN_RESULT_TYPES.contains(" " + resultType + " ");
  }

  /**
   * Returns whether a class is in a package of the JDK. A prefix test would not do, since servers
   * have packages such as {@code javax.servlet} and {@code com.sun.enterprise}.
   */
  public static boolean isJdk(String className) {
    return className.startsWith("java.")
        || Packages.JDK_PACKAGES.contains(
            className.substring(0, Math.max(0, className.lastIndexOf('.'))));
  }

  /** Holds the JDK's package names, which are collected only when first needed. */
  private static final class Packages {
    static final Set<String> JDK_PACKAGES =
        ModuleLayer.boot().modules().stream()
            .filter(module -> module.getName().matches("(?:java|jdk)\\..*"))
            .flatMap(module -> module.getPackages().stream())
            .collect(Collectors.toSet());
  }

  /**
   * Returns whether a profile may split a text at this separator: only a comma, with or without a
   * space, to count a list's items.
   */
  public static boolean isListSeparator(@Nullable Object separator) {
    return ",".equals(separator) || ", ".equals(separator);
  }
}
