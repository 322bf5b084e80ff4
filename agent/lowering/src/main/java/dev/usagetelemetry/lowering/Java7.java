package dev.usagetelemetry.lowering;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.objectweb.asm.Opcodes;

/**
 * Relabels Java 8 class files as Java 7, for which a JDK after 19 cannot compile. A JVM aborts if
 * it cannot load an agent's first class, so that class must load on Java 7, where it only prints
 * that the JVM is too old.
 */
public final class Java7 {

  private static final int MAJOR_VERSION = 6;

  private Java7() {}

  /** Sets the version of these class files to Java 7, in place. They must not use lambdas. */
  public static void main(String[] classFiles) throws IOException {
    for (var name : classFiles) {
      Files.write(Path.of(name), relabeled(Files.readAllBytes(Path.of(name))));
    }
  }

  static byte[] relabeled(byte[] classFile) {
    return ByteBuffer.wrap(classFile.clone()).putShort(MAJOR_VERSION, (short) Opcodes.V1_7).array();
  }
}
