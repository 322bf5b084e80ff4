package dev.usagetelemetry.lowering;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.tree.ClassNode;

/**
 * The build step that prepares the runtime's tests to call the lowered classes. The tests stay Java
 * 17, and only their {@link Frames} change.
 */
public final class Callers {

  private Callers() {}

  /**
   * Copies a folder of classes and resources.
   *
   * @param arguments the folder, and the folder that its copy replaces
   */
  public static void main(String[] arguments) throws IOException {
    var from = Path.of(arguments[0]);
    var to = Path.of(arguments[1]);
    delete(to);
    try (var files = Files.walk(from)) {
      for (var file : files.toList()) {
        var copy = to.resolve(from.relativize(file));
        if (file.toString().endsWith(".class")) {
          Files.write(copy, adapted(Files.readAllBytes(file)));
        } else {
          Files.copy(file, copy);
        }
      }
    }
  }

  static byte[] adapted(byte[] classFile) {
    var type = new ClassNode();
    var reader = new ClassReader(classFile);
    reader.accept(type, 0);
    type.methods.forEach(Frames::widenRecords);
    var writer = new ClassWriter(reader, 0);
    type.accept(writer);
    return writer.toByteArray();
  }

  private static void delete(Path folder) throws IOException {
    if (Files.exists(folder)) {
      try (var files = Files.walk(folder)) {
        for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
    }
  }
}
