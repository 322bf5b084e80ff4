package dev.usagetelemetry.lowering;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.objectweb.asm.Opcodes;

/**
 * Marks class files of Java 8 as Java 7, which a JDK after 19 cannot compile for. A JVM aborts if
 * it cannot load an agent's first class, so that one has to be old enough to say no.
 */
public final class Java7 {

  private static final int MAJOR_VERSION = 6;

  private Java7() {}

  /**
   * Changes the files in place.
   *
   * @param classFiles without lambdas
   */
  public static void main(String[] classFiles) throws IOException {
    for (var name : classFiles) {
      var bytes = Files.readAllBytes(Path.of(name));
      ByteBuffer.wrap(bytes).putShort(MAJOR_VERSION, (short) Opcodes.V1_7);
      Files.write(Path.of(name), bytes);
    }
  }
}
