package dev.usagetelemetry.cli.init;

import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.cli.classfile.ClassShape;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import org.jspecify.annotations.Nullable;

/**
 * A method such as {@code startInstance} that the server's start method calls, and that another
 * class also calls directly. An embedded server often starts that way, so a hook on the outer
 * method would miss it.
 *
 * @param place the inner method, as a hook names it
 * @param caller the other class that calls it
 */
record InnerStart(String place, String caller) {

  /**
   * Returns the inner start method that the server's method {@code outer} calls; empty unless
   * another class calls it too, bypassing {@code outer}.
   */
  static Optional<InnerStart> of(String outer, ClassShape server, ClassFiles classes) {
    var inner =
        calls(server.name(), outer::equals, server, classes).stream()
            .filter(name -> name.matches("(start|boot|launch)[A-Z].*") && !name.equals(outer))
            .toList();
    // If the start method calls several start...() methods, each of them starts only one subsystem.
    if (inner.size() != 1) {
      return Optional.empty();
    }
    var near = server.name().replaceFirst("^((?:[^.]+\\.){2}).*", "$1");
    return classes.names().stream()
        .filter(name -> name.startsWith(near) && !(name + "$").startsWith(server.name() + "$"))
        .sorted()
        .filter(
            name -> {
              var called = calls(name, any -> true, server, classes);
              return called.contains(inner.get(0)) && !called.contains(outer);
            })
        .findFirst()
        .map(caller -> new InnerStart(server.name() + "." + inner.get(0) + "(..)", caller));
  }

  /**
   * Returns the names of the server's instance methods and constructors that {@code className}
   * calls directly.
   *
   * @param methods selects the calling methods by name
   */
  private static List<String> calls(
      String className, Predicate<String> methods, ClassShape server, ClassFiles classes) {
    var target = server.name().replace('.', '/');
    var called = new ArrayList<String>();
    var body =
        new MethodVisitor(Opcodes.ASM9) {
          @Override
          public void visitMethodInsn(
              int opcode, String owner, String name, String descriptor, boolean isInterface) {
            if (owner.equals(target) && opcode != Opcodes.INVOKESTATIC && !called.contains(name)) {
              called.add(name);
            }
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
            return methods.test(name) ? body : null;
          }
        };
    classes
        .classFile(className)
        .ifPresent(file -> new ClassReader(file).accept(finder, ClassReader.SKIP_DEBUG));
    called.retainAll(server.methods().stream().map(ClassShape.Method::name).toList());
    return called;
  }
}
