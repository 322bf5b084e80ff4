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
 * Patches the list of hooked class names into the class file of {@code entry.Dormant} in a branded
 * jar. {@code Dormant} looks up every class that the JVM loads in that list. The list is recognized
 * as the only string constant there that begins with a space.
 */
final class HookedNames {

  /** The jar entry of the class that has the list of hooked class names. */
  static final String CLASS_FILE = "dev/usagetelemetry/entry/Dormant.class";

  /**
   * The largest list that fits into a string constant. A constant has at most 65,535 bytes of
   * modified UTF-8, which can be 1.5 times as long as UTF-8. With a longer list, the agent gets an
   * empty one, and starts fully in every JVM.
   */
  private static final int MAX_LIST_BYTES = 43_000;

  private HookedNames() {}

  /**
   * Returns the class file of {@code Dormant} with the names of the classes that this index hooks.
   *
   * @param index the lines of the hook index. If it is empty or has too many names, the agent
   *     starts fully in every JVM.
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
