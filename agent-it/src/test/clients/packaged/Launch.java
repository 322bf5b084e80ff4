import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.List;

/** Runs {@code Packaged} in a class loader of its own, from the paths in a system property. */
public class Launch {
  public static void main(String[] uses) throws Exception {
    List<URL> urls = new ArrayList<>();
    for (String path : System.getProperty("launch.path").split(File.pathSeparator)) {
      urls.add(new File(path).toURI().toURL());
    }
    ClassLoader loader = new URLClassLoader(urls.toArray(new URL[0]));
    if (Boolean.getBoolean("launch.context")) {
      Thread.currentThread().setContextClassLoader(loader);
    }
    loader.loadClass("Packaged").getMethod("main", String[].class).invoke(null, (Object) uses);
  }
}
