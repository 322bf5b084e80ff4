package dev.usagetelemetry.cli.init;

import dev.usagetelemetry.cli.classfile.ClassFiles;
import java.util.ArrayList;
import java.util.List;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import org.jspecify.annotations.Nullable;

/** Lists what a method calls. */
final class Calls {

  /** The method that is called, with the class through which it is named. */
  record Call(String className, String method) {}

  private Calls() {}

  /** The calls in all methods of this name, in their order; none if there is no such method. */
  static List<Call> in(String className, String method, ClassFiles classes) {
    var calls = new ArrayList<Call>();
    var body =
        new MethodVisitor(Opcodes.ASM9) {
          @Override
          public void visitMethodInsn(
              int opcode, String owner, String called, String descriptor, boolean isInterface) {
            calls.add(new Call(owner.replace('/', '.'), called));
          }
        };
    var finder =
        new ClassVisitor(Opcodes.ASM9) {
          @Override
          public @Nullable MethodVisitor visitMethod(
              int access,
              String name,
              String descriptor,
              @Nullable String signature,
              String @Nullable [] exceptions) {
            return name.equals(method) ? body : null;
          }
        };
    classes
        .classFile(className)
        .ifPresent(file -> new ClassReader(file).accept(finder, ClassReader.SKIP_DEBUG));
    return calls;
  }
}
