import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.zip.CRC32;

/**
 * Hooks each value at the entry and the exits of every method in a sample of a jar's classes, and
 * lets this JVM verify the result. A profile has too few hooks for that, so this program calls the
 * weaver of the agent's jar on its class path. It runs on Java 8 too.
 *
 * <p>Arguments: the seed, the number of classes, the jar, and a folder with the jars that it needs.
 * For each class and effect, it prints the class, the effect, a checksum of the woven bytes, and
 * "verified", "unhooked" or "REJECTED" with the reason.
 */
public class HookEverything {

  private static final String AGENT = "dev.usagetelemetry.";

  /** A larger class would get far more hooks than profiles can have, and take most of the time. */
  private static final int MAX_METHODS = 400;

  private final Method parse;
  private final Method weave;
  private final Object weaver;

  public static void main(String[] arguments) throws Exception {
    List<URL> classPath = new ArrayList<>();
    classPath.add(new File(arguments[2]).toURI().toURL());
    for (File library : new TreeSet<>(Arrays.asList(new File(arguments[3]).listFiles()))) {
      classPath.add(library.toURI().toURL());
    }
    HookEverything program = new HookEverything();
    try (JarFile jar = new JarFile(arguments[2])) {
      Map<String, Class<?>> sample =
          sample(jar, classPath, Long.parseLong(arguments[0]), Integer.parseInt(arguments[1]));
      for (String effect : Arrays.asList("KEEP_LATEST", "COUNT")) {
        Loader loader = new Loader(classPath);
        for (Class<?> type : sample.values()) {
          byte[] woven = program.weave(loader.classFile(type.getName()), type, effect);
          loader.woven.put(type.getName(), woven);
        }
        for (String name : sample.keySet()) {
          System.out.println(name + " " + effect + " " + loader.verdict(name));
        }
      }
    }
  }

  private HookEverything() throws Exception {
    Class<?> isolated = Class.forName(AGENT + "entry.IsolatedLoader");
    Constructor<?> ofLoader = isolated.getDeclaredConstructor(CodeSource.class);
    ofLoader.setAccessible(true);
    ClassLoader agent =
        (ClassLoader) ofLoader.newInstance(isolated.getProtectionDomain().getCodeSource());
    Class<?> receiver = agent.loadClass(AGENT + "instrument.SignalReceiver");
    Class<?> type = agent.loadClass(AGENT + "instrument.Weaver");
    Constructor<?> ofWeaver = type.getDeclaredConstructor(String.class, Function.class, receiver);
    parse =
        agent.loadClass(AGENT + "instrument.HookIndex").getDeclaredMethod("parse", String.class);
    weave = type.getDeclaredMethod("weave", byte[].class, List.class);
    Executable.setAccessible(new Executable[] {ofWeaver, parse, weave}, true);
    weaver =
        ofWeaver.newInstance(
            "java/lang/UsageTelemetryDispatcher",
            (Function<Object, Integer>) hook -> 0,
            Proxy.newProxyInstance(agent, new Class<?>[] {receiver}, (any, call, with) -> null));
  }

  /** Draws classes that have code, and that the JVM accepts as they are. */
  private static Map<String, Class<?>> sample(
      JarFile jar, List<URL> classPath, long seed, int size) {
    List<String> names =
        jar.stream()
            .map(entry -> entry.getName())
            .filter(name -> name.endsWith(".class") && !name.startsWith("META-INF"))
            .map(name -> name.substring(0, name.lastIndexOf('.')).replace('/', '.'))
            .sorted()
            .collect(Collectors.toList());
    Collections.shuffle(names, new Random(seed));
    Loader plain = new Loader(classPath);
    Map<String, Class<?>> sample = new TreeMap<>();
    for (int i = 0; i < names.size() && sample.size() < size; i++) {
      try {
        Class<?> type = Class.forName(names.get(i), false, plain);
        int methods = methodsOf(type).size();
        if (type.getClassLoader() == plain && methods > 0 && methods <= MAX_METHODS) {
          sample.put(type.getName(), type);
        }
      } catch (ClassNotFoundException | LinkageError needsAnotherJar) {
        continue;
      }
    }
    return sample;
  }

  /** Asking for the methods makes the JVM link, and so verify, the class. */
  private static List<Executable> methodsOf(Class<?> type) {
    List<Executable> all = new ArrayList<>(Arrays.asList(type.getDeclaredMethods()));
    all.addAll(Arrays.asList(type.getDeclaredConstructors()));
    all.removeIf(each -> java.lang.reflect.Modifier.isAbstract(each.getModifiers()));
    return all;
  }

  /** Returns null if the class stays as it is, as with a method that would grow too large. */
  private byte[] weave(byte[] classFile, Class<?> type, String effect) throws Exception {
    TreeSet<String> lines = new TreeSet<>();
    for (Executable method : methodsOf(type)) {
      String name = method instanceof Method ? method.getName() : "<init>";
      String descriptor =
          MethodType.methodType(void.class, method.getParameterTypes()).toMethodDescriptorString();
      String parameters = descriptor.substring(0, descriptor.length() - 1);
      int last = method.getParameterCount();
      for (String point : Arrays.asList("ENTRY", "EXIT")) {
        // The index of hooks calls the return value -1 and "this" 0. The return value's hook also
        // tests the last parameter.
        for (int taken = -1; taken <= last; taken++) {
          String test = taken < 0 ? last + "\tTEXT\tx" : "\t\t";
          String place = String.join("\t", "any", point, name, parameters, "" + taken, test);
          lines.add(
              type.getName().replace('.', '/')
                  + "\t"
                  + place
                  + "\t\tslot\t"
                  + effect
                  + "\tNOTHING\t\tx");
        }
      }
    }
    try {
      return (byte[]) weave.invoke(weaver, classFile, parse.invoke(null, String.join("\n", lines)));
    } catch (InvocationTargetException failed) {
      if (failed.getCause().getClass().getSimpleName().equals("MethodTooLargeException")) {
        return null;
      }
      throw new AssertionError(type.getName(), failed.getCause());
    }
  }

  /** Defines each class without its signers, since a package cannot be signed in part. */
  private static final class Loader extends URLClassLoader {
    final Map<String, byte[]> woven = new HashMap<>();

    Loader(List<URL> classPath) {
      super(classPath.toArray(new URL[0]), ClassLoader.getSystemClassLoader().getParent());
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
      byte[] bytes = woven.get(name) == null ? classFile(name) : woven.get(name);
      return defineClass(name, bytes, 0, bytes.length);
    }

    byte[] classFile(String name) throws ClassNotFoundException {
      URL file = findResource(name.replace('.', '/') + ".class");
      if (file == null) {
        throw new ClassNotFoundException(name);
      }
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      try (InputStream in = file.openStream()) {
        byte[] buffer = new byte[8192];
        for (int length; (length = in.read(buffer)) >= 0; ) {
          bytes.write(buffer, 0, length);
        }
      } catch (IOException unreadable) {
        throw new ClassNotFoundException(name, unreadable);
      }
      return bytes.toByteArray();
    }

    String verdict(String name) throws ClassNotFoundException {
      if (woven.get(name) == null) {
        return "0 unhooked";
      }
      CRC32 checksum = new CRC32();
      checksum.update(woven.get(name));
      try {
        methodsOf(Class.forName(name, false, this));
        return checksum.getValue() + " verified";
      } catch (LinkageError rejected) {
        return checksum.getValue() + " REJECTED " + rejected.toString().replaceAll("\\s+", " ");
      }
    }
  }
}
