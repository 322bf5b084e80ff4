package dev.usagetelemetry.lowering;

import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Rewrites a record into an ordinary class for Java 8, whose superclass {@code RecordBase} computes
 * {@code equals}, {@code hashCode} and {@code toString} from a generated method that returns the
 * components.
 */
final class Records {

  private static final String BASE = "dev/usagetelemetry/java8/RecordBase";
  private static final String GENERATOR = "java/lang/runtime/ObjectMethods";

  private Records() {}

  static void lower(ClassNode type) {
    if (!"java/lang/Record".equals(type.superName)) {
      return;
    }
    type.access &= ~Opcodes.ACC_RECORD;
    type.recordComponents = null;
    for (var method : type.methods) {
      for (var instruction : method.instructions.toArray()) {
        if (instruction instanceof InvokeDynamicInsnNode call
            && call.bsm.getOwner().equals(GENERATOR)) {
          method.instructions.insert(call, inPlaceOf(call, type));
          method.instructions.remove(call);
        }
      }
    }
    addComponents(type);
  }

  private static InsnList inPlaceOf(InvokeDynamicInsnNode call, ClassNode type) {
    var code = new InsnList();
    var descriptor = call.desc.replace(type.name, BASE);
    if (call.name.equals("toString")) {
      code.add(new LdcInsnNode(type.name.replaceFirst(".*[/$]\\d*", "")));
      code.add(new LdcInsnNode(call.bsmArgs[1]));
      descriptor = descriptor.replace(")", "Ljava/lang/String;Ljava/lang/String;)");
    }
    code.add(new MethodInsnNode(Opcodes.INVOKESTATIC, BASE, call.name + "Of", descriptor, false));
    return code;
  }

  private static void addComponents(ClassNode type) {
    var fields =
        type.fields.stream().filter(field -> (field.access & Opcodes.ACC_STATIC) == 0).toList();
    var method =
        new MethodNode(
            Opcodes.ACC_PROTECTED, "recordComponents", "()[Ljava/lang/Object;", null, null);
    var code = new GeneratorAdapter(method, method.access, method.name, method.desc);
    code.push(fields.size());
    code.newArray(Type.getType(Object.class));
    for (var i = 0; i < fields.size(); i++) {
      var field = fields.get(i);
      code.dup();
      code.push(i);
      code.loadThis();
      code.visitFieldInsn(Opcodes.GETFIELD, type.name, field.name, field.desc);
      code.valueOf(Type.getType(field.desc));
      code.visitInsn(Opcodes.AASTORE);
    }
    code.returnValue();
    type.methods.add(method);
  }
}
