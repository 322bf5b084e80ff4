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
 * Patches the names of the hooked classes into a branded jar's {@code Dormant} class, which starts
 * the agent when the JVM loads one of them. The list of names is the only string constant there
 * that begins with a space.
 */
final class HookedNames {

  static final String CLASS_FILE = "dev/usagetelemetry/entry/Dormant.class";

  /**
   * The size limit of the list of hooked class names, in UTF-8. The list must fit into a string
   * constant: 65,535 bytes of modified UTF-8, which can be 1.5 times as long.
   */
  private static final int MAX_LIST_BYTES = 43_000;

  private HookedNames() {}

  /**
   * Returns the class file of {@code Dormant} with a new list of the classes whose loading starts
   * the agent, taken from the index of hooks. If there are none or too many, the agent starts in
   * every JVM.
   */
  static byte[] replaceIn(byte[] classFile, Collection<String> index) {
    var all = HookLineWriter.classNames(index);
    var names =
        all.getBytes(UTF_8).length <= MAX_LIST_BYTES ? all : HookLineWriter.classNames(List.of());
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
