import java.lang.reflect.Constructor;
import java.security.CodeSource;

/** Makes the JVM verify classes of the agent, whose jar is on the class path. */
public class Linker {

  public static void main(String[] names) throws Exception {
    Class<?> type = Class.forName("dev.usagetelemetry.entry.IsolatedLoader");
    Constructor<?> constructor = type.getDeclaredConstructor(CodeSource.class);
    constructor.setAccessible(true);
    ClassLoader loader =
        (ClassLoader) constructor.newInstance(type.getProtectionDomain().getCodeSource());
    for (String name : names) {
      // Reflection links a class.
      Class.forName(name, false, loader).getDeclaredMethods();
    }
  }
}
