package dev.usagetelemetry.cli.brand;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.usagetelemetry.instrument.HookLineWriter;
import java.util.Collection;
import java.util.List;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the constant with the names of hooked classes. It is in the class that looks up each
 * class of a JVM, and is the only constant there that begins with a space.
 */
final class HookedNames {

  /** The class with the constant. */
  static final String CLASS_FILE = "dev/usagetelemetry/entry/Dormant.class";

  /**
   * A constant has at most 65,535 bytes, in an encoding that may need half as much again. With more
   * names, the agent wakes in premain.
   */
  private static final int LONGEST = 43_000;

  private HookedNames() {}

  /**
   * Replaces the constant in that class.
   *
   * @param index its lines; none if the agent has to wake in premain, and read there what a server
   *     is
   */
  static byte[] replaceIn(byte[] classFile, Collection<String> index) {
    var all = HookLineWriter.classNames(index);
    var names = all.getBytes(UTF_8).length <= LONGEST ? all : HookLineWriter.classNames(List.of());
    var writer = new ClassWriter(0);
    var eachMethod =
        new ClassVisitor(Opcodes.ASM9, writer) {
          @Override
          public MethodVisitor visitMethod(
              int access,
              String name,
              String descriptor,
              @Nullable String signature,
              String @Nullable [] exceptions) {
            return new MethodVisitor(
                Opcodes.ASM9, super.visitMethod(access, name, descriptor, signature, exceptions)) {
              @Override
              public void visitLdcInsn(Object constant) {
                super.visitLdcInsn(
                    constant instanceof String text && text.startsWith(" ") ? names : constant);
              }
            };
          }
        };
    new ClassReader(classFile).accept(eachMethod, 0);
    return writer.toByteArray();
  }
}
