package dev.usagetelemetry.cli.init;

import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.cli.classfile.LifeCycle;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import org.jspecify.annotations.Nullable;

/**
 * What the {@code main} of a class calls, to find the server of a program whose main class has no
 * other method that starts it.
 *
 * @param started classes of which it calls a method that starts something, each with that method
 * @param used all classes whose methods it calls, in its order
 */
record MainMethod(Map<String, String> started, List<String> used) {

  /** Reads it; empty if the class has none. */
  static MainMethod of(String className, ClassFiles classes) {
    var main = new MainMethod(new LinkedHashMap<>(), new ArrayList<>());
    classes
        .classFile(className)
        .ifPresent(file -> new ClassReader(file).accept(main.new Body(), ClassReader.SKIP_DEBUG));
    return main;
  }

  private final class Body extends ClassVisitor {

    Body() {
      super(Opcodes.ASM9);
    }

    @Override
    public @Nullable MethodVisitor visitMethod(
        int access,
        String name,
        String descriptor,
        @Nullable String signature,
        String @Nullable [] exceptions) {
      return name.equals("main") ? new Calls() : null;
    }
  }

  private final class Calls extends MethodVisitor {

    Calls() {
      super(Opcodes.ASM9);
    }

    @Override
    public void visitMethodInsn(
        int opcode, String owner, String called, String descriptor, boolean isInterface) {
      var className = owner.replace('/', '.');
      if (!used.contains(className)) {
        used.add(className);
      }
      if (LifeCycle.STARTS.contains(called)) {
        started.putIfAbsent(className, called);
      }
    }
  }
}
