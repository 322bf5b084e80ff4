package dev.usagetelemetry.bytecode;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import net.bytebuddy.jar.asm.AnnotationVisitor;
import net.bytebuddy.jar.asm.Attribute;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;
import org.jspecify.annotations.Nullable;

/**
 * The facts from a class file that distinguish the methods which an author wrote from those which a
 * compiler generated.
 */
public final class ClassCode extends ClassVisitor {

  private static final Set<String> ATTRIBUTES_OF_SCALA = Set.of("Scala", "ScalaSig", "TASTY");

  private final ClassReader classFile;
  private final Set<String> annotations = new HashSet<>();
  private final List<MethodCode> methods = new ArrayList<>();

  private String name = "";
  private int version;
  private int access;
  private boolean isScala;
  private boolean isLocal;

  private ClassCode(ClassReader classFile) {
    super(Opcodes.ASM9);
    this.classFile = classFile;
  }

  public static ClassCode read(ClassReader classFile) {
    var code = new ClassCode(classFile);
    classFile.accept(code, ClassReader.SKIP_FRAMES);
    return code;
  }

  ClassReader classFile() {
    return classFile;
  }

  public boolean is(int flags) {
    return (access & flags) != 0;
  }

  /**
   * Returns whether the class is local or anonymous, so that its name contains a number that the
   * compiler chose.
   */
  public boolean isLocal() {
    return isLocal;
  }

  public Set<String> annotations() {
    return annotations;
  }

  public List<MethodCode> methods() {
    return methods;
  }

  @Nullable MethodCode find(MethodName wanted) {
    for (var method : methods) {
      var each = method.name();
      if (each.name().equals(wanted.name())
          && each.descriptor().equals(wanted.descriptor())
          && name.equals(wanted.owner())) {
        return method;
      }
    }
    return null;
  }

  boolean isBeforeJava5() {
    return (version & 0xFFFF) < Opcodes.V1_5;
  }

  boolean isKotlin() {
    return annotations.contains("kotlin.Metadata");
  }

  boolean isScala() {
    return isScala;
  }

  @Override
  public void visit(
      int version,
      int access,
      String name,
      @Nullable String signature,
      @Nullable String superName,
      String @Nullable [] interfaces) {
    this.version = version;
    this.access = access;
    this.name = name;
  }

  @Override
  public void visitOuterClass(String owner, @Nullable String method, @Nullable String descriptor) {
    isLocal = true;
  }

  @Override
  public @Nullable AnnotationVisitor visitAnnotation(String descriptor, boolean visible) {
    annotations.add(Type.getType(descriptor).getClassName());
    return null;
  }

  @Override
  public void visitAttribute(Attribute attribute) {
    isScala |= ATTRIBUTES_OF_SCALA.contains(attribute.type);
  }

  @Override
  public MethodVisitor visitMethod(
      int access,
      String method,
      String descriptor,
      @Nullable String signature,
      String @Nullable [] exceptions) {
    var code = new MethodCode(new MethodName(name, method, descriptor), access);
    methods.add(code);
    return code;
  }
}
