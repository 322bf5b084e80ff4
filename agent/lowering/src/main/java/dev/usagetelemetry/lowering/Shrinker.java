package dev.usagetelemetry.lowering;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;

/**
 * The build step that makes the bundled libraries cheaper to load. It removes the names of local
 * variables, which cost metaspace, and spares a server's start the classes of ASM that only the
 * verifier would load.
 */
public final class Shrinker {

  private static final String ASM = "net/bytebuddy/jar/asm/";

  private Shrinker() {}

  /** Rewrites all {@code .classdata} files below these folders in place. */
  public static void main(String[] folders) throws IOException {
    for (var folder : folders) {
      try (var files = Files.walk(Path.of(folder))) {
        for (var file : files.filter(each -> each.toString().endsWith(".classdata")).toList()) {
          var type = new ClassNode();
          new ClassReader(Files.readAllBytes(file)).accept(type, 0);
          type.methods.forEach(method -> method.localVariables = null);
          if (type.name.startsWith(ASM)) {
            type.methods.forEach(Shrinker::castToDeclaredTypes);
          }
          var writer = new ClassWriter(0);
          type.accept(writer);
          Files.write(file, writer.toByteArray());
        }
      }
    }
  }

  /**
   * Casts each object that a method throws, returns or stores in a field to the declared type.
   * These casts cannot fail. Without them, the verifier loads a class and its superclass to compare
   * them, even if the code never runs.
   */
  private static void castToDeclaredTypes(MethodNode method) {
    for (var instruction : method.instructions.toArray()) {
      var declared =
          switch (instruction.getOpcode()) {
            case Opcodes.ATHROW -> Type.getType(Throwable.class);
            case Opcodes.ARETURN -> Type.getReturnType(method.desc);
            case Opcodes.PUTFIELD -> Type.getType(((FieldInsnNode) instruction).desc);
            default -> Type.VOID_TYPE;
          };
      if (instruction.getOpcode() == Opcodes.ATHROW
          || declared.getDescriptor().startsWith("L" + ASM)) {
        method.instructions.insertBefore(
            instruction, new TypeInsnNode(Opcodes.CHECKCAST, declared.getInternalName()));
      }
    }
  }
}
