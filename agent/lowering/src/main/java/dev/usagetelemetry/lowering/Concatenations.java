package dev.usagetelemetry.lowering;

import java.util.List;
import java.util.regex.Pattern;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Rewrites string concatenation for Java 8. Each {@code invokedynamic} concatenation becomes a call
 * of a generated method that uses a {@code StringBuilder}.
 */
final class Concatenations {

  private static final String FACTORY = "java/lang/invoke/StringConcatFactory";
  private static final String BUILDER = "java/lang/StringBuilder";

  /**
   * In a recipe of {@code StringConcatFactory}, {@code \1} stands for the next argument and {@code
   * \2} for the next constant.
   */
  private static final String ARGUMENT = "\1";

  private static final String CONSTANT = "\2";

  private static final Pattern PART = Pattern.compile("[\1\2]|[^\1\2]+");

  private Concatenations() {}

  static void lower(ClassNode type) {
    for (var method : List.copyOf(type.methods)) {
      for (var instruction : method.instructions.toArray()) {
        if (instruction instanceof InvokeDynamicInsnNode call
            && call.bsm.getOwner().equals(FACTORY)) {
          var name = "concat$" + type.methods.size();
          write(call, Calls.addStatic(type, Opcodes.ACC_PRIVATE, name, call.desc));
          method.instructions.set(
              call,
              new MethodInsnNode(
                  Opcodes.INVOKESTATIC, type.name, name, call.desc, Calls.isInterface(type)));
        }
      }
    }
  }

  private static void write(InvokeDynamicInsnNode call, GeneratorAdapter code) {
    code.visitTypeInsn(Opcodes.NEW, BUILDER);
    code.dup();
    code.visitMethodInsn(Opcodes.INVOKESPECIAL, BUILDER, "<init>", "()V", false);
    var argument = 0;
    var constant = 1;
    for (var part = PART.matcher((String) call.bsmArgs[0]); part.find(); ) {
      if (part.group().equals(ARGUMENT)) {
        code.loadArg(argument);
        code.valueOf(code.getArgumentTypes()[argument++]);
      } else {
        code.visitLdcInsn(part.group().equals(CONSTANT) ? call.bsmArgs[constant++] : part.group());
      }
      code.visitMethodInsn(
          Opcodes.INVOKEVIRTUAL, BUILDER, "append", "(Ljava/lang/Object;)L" + BUILDER + ";", false);
    }
    code.visitMethodInsn(Opcodes.INVOKEVIRTUAL, BUILDER, "toString", "()Ljava/lang/String;", false);
    code.returnValue();
  }
}
