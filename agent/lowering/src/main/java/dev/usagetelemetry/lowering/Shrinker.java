package dev.usagetelemetry.lowering;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.tree.ClassNode;

/**
 * The build step that makes the bundled libraries cheaper to load. It removes the names of local
 * variables, which cost metaspace.
 */
public final class Shrinker {

  private Shrinker() {}

  /** Rewrites all {@code .classdata} files below these folders in place. */
  public static void main(String[] folders) throws IOException {
    for (var folder : folders) {
      try (var files = Files.walk(Path.of(folder))) {
        for (var file : files.filter(each -> each.toString().endsWith(".classdata")).toList()) {
          var type = new ClassNode();
          new ClassReader(Files.readAllBytes(file)).accept(type, 0);
          type.methods.forEach(method -> method.localVariables = null);
          var writer = new ClassWriter(0);
          type.accept(writer);
          Files.write(file, writer.toByteArray());
        }
      }
    }
  }
}
