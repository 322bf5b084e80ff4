package dev.usagetelemetry.entry;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.security.AllPermission;
import java.security.CodeSource;
import java.security.Permissions;
import java.security.ProtectionDomain;
import java.util.Collections;
import java.util.Enumeration;

/**
 * The class loader that keeps the agent's classes and libraries apart from the host application's.
 * The agent jar is on the host's class path, so they are hidden in {@link Pack}s below {@code
 * agent/}.
 *
 * <p>It takes only JDK classes, {@link Typed} and {@link AwakeAgent} from other loaders. It has no
 * platform loader as its parent, since on a module path that loader would supply the host's
 * Jackson.
 *
 * <p>Its classes have all permissions, since a server such as OpenSearch 2 installs a
 * SecurityManager after premain.
 */
@SuppressWarnings("ReferenceEquality") // Must not call the equals of a host's object.
final class IsolatedLoader extends ClassLoader {

  private static final String CLASS_SUFFIX = ".classdata";

  private static final String TYPED = "dev.usagetelemetry.entry.Typed";

  private static final String AWAKE_AGENT = "dev.usagetelemetry.entry.AwakeAgent";

  static {
    registerAsParallelCapable();
  }

  /** Prefixes of the JDK's packages. No other class is looked up in a parent loader. */
  private static final String[] JDK_PREFIXES = {
    "java.", "javax.", "jdk.", "sun.", "com.sun.", "org.w3c.", "org.xml.", "org.ietf.", "netscape."
  };

  private final CodeSource source;
  private final ClassLoader platform;
  private final ProtectionDomain domain;

  /**
   * Whether this JVM is older than Java 17 and needs the agent's classes that were rewritten for
   * Java 8. Read in premain, since a SecurityManager may forbid it later.
   */
  private final boolean isOldJvm =
      Premain.release(System.getProperty("java.specification.version")) < Premain.SOURCE_RELEASE;

  private PackedJar jar;

  IsolatedLoader(CodeSource source) {
    super(null);
    this.source = source;
    this.platform = platformLoader();
    Permissions everything = new Permissions();
    everything.add(new AllPermission());
    this.domain = new ProtectionDomain(source, everything, this, null);
  }

  /**
   * Returns the platform class loader, found as the last ancestor of the system loader. {@code
   * getPlatformClassLoader} came with Java 9, and calling it by reflection makes the JVM load a
   * hundred classes to inspect its annotations.
   */
  static ClassLoader platformLoader() {
    ClassLoader loader = ClassLoader.getSystemClassLoader();
    while (loader.getParent() != null) {
      loader = loader.getParent();
    }
    return loader;
  }

  /**
   * Creates an instance of a class that reads the agent's settings for this JVM. It does not see
   * the brand of a jar that nobody has attached. The command line does not come this way, since it
   * is about the jar that the user has named.
   */
  Object createForThisJvm(String className) throws ReflectiveOperationException {
    Class<?> type = loadClass(className);
    try {
      jar().ignoreBrandIfDetached();
    } catch (IOException unreadable) {
      throw new ClassNotFoundException(className, unreadable);
    }
    return type.getConstructor().newInstance();
  }

  boolean ignoresBrand() {
    return jar != null && jar.ignoresBrand();
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (name.equals(TYPED)) {
      return Typed.class;
    } else if (name.equals(AWAKE_AGENT)) {
      return AwakeAgent.class;
    }
    try {
      if (isInJdkPackage(name)) {
        return super.loadClass(name, resolve);
      }
    } catch (ClassNotFoundException notInTheBootstrapLoader) {
      return loadFromPlatform(name);
    }
    synchronized (getClassLoadingLock(name)) {
      Class<?> known = findLoadedClass(name);
      return known == null ? findClass(name) : known;
    }
  }

  private static boolean isInJdkPackage(String name) {
    for (String prefix : JDK_PREFIXES) {
      if (name.startsWith(prefix)) {
        return true;
      }
    }
    return false;
  }

  private Class<?> loadFromPlatform(String name) throws ClassNotFoundException {
    Class<?> found = platform.loadClass(name);
    ClassLoader owner = found.getClassLoader();
    // Refuse a class that an application's loader has defined. The exception is the JDK's attach
    // API, which the command line uses and which the JDK defines in the system loader.
    if (owner != null && owner != platform && !name.startsWith("com.sun.tools.attach.")) {
      throw new ClassNotFoundException(name);
    }
    return found;
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    byte[] bytes = null;
    try {
      bytes =
          isInJdkPackage(name)
              ? null
              : jar().readPacked(name.replace('.', '/').concat(CLASS_SUFFIX));
    } catch (IOException unreadable) {
      throw new ClassNotFoundException(name, unreadable);
    }
    if (bytes == null) {
      throw new ClassNotFoundException(name);
    }
    return defineClass(name, bytes, 0, bytes.length, domain);
  }

  @Override
  public InputStream getResourceAsStream(String name) {
    try {
      byte[] bytes = jar().resource(name);
      return bytes == null ? null : new ByteArrayInputStream(bytes);
    } catch (IOException unreadable) {
      return null;
    }
  }

  /**
   * Finds nothing: the agent needs no resource URLs, and a resource on the boot path may belong to
   * another agent.
   */
  @Override
  public URL getResource(String name) {
    return null;
  }

  @Override
  public Enumeration<URL> getResources(String name) {
    return Collections.emptyEnumeration();
  }

  /**
   * Returns the reader of the agent's jar, created lazily so that a JVM without a server does not
   * load {@link PackedJar}. A race would harmlessly open the jar twice.
   */
  private PackedJar jar() {
    PackedJar known = jar;
    if (known == null) {
      known = new PackedJar(source, isOldJvm);
      jar = known;
    }
    return known;
  }
}
