package dev.usagetelemetry;

import java.io.IOException;
import java.net.URL;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.security.cert.Certificate;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Defines its own copies of classes of the tests, as each web application does of its classes. */
public class CopyingLoader extends ClassLoader {

  public CopyingLoader(@Nullable ClassLoader parent) {
    super(parent);
  }

  public Class<?> copy(Class<?> type) throws IOException {
    return define(type, classFile(type), null);
  }

  /** A copy that claims to come from this place. */
  public Class<?> copyFrom(URL location, Class<?> type) throws IOException {
    var source = new CodeSource(location, (Certificate[]) null);
    return define(type, classFile(type), new ProtectionDomain(source, null));
  }

  /** Defines the class as these bytes say. */
  public Class<?> define(Class<?> type, byte[] bytes, @Nullable ProtectionDomain domain) {
    return defineClass(type.getName(), bytes, 0, bytes.length, domain);
  }

  public static byte[] classFile(Class<?> type) throws IOException {
    var file = "/" + type.getName().replace('.', '/') + ".class";
    try (var in = Objects.requireNonNull(type.getResourceAsStream(file))) {
      return in.readAllBytes();
    }
  }
}
