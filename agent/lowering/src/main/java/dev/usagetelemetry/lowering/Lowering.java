package dev.usagetelemetry.lowering;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.SimpleRemapper;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * The build step that rewrites ("lowers") the agent's class files from Java 17 to Java 8. It
 * replaces records, nestmate access, string concatenation and calls of newer JDK methods, and fails
 * if anything remains that Java 8 lacks.
 */
public final class Lowering {

  private Lowering() {}

  /**
   * Rewrites all classes of a folder.
   *
   * @param arguments the input folder, and the output folder for the {@code .classdata} files
   */
  public static void main(String[] arguments) throws IOException {
    var classFiles = new ArrayList<byte[]>();
    try (var files = Files.walk(Path.of(arguments[0]))) {
      for (var file : files.filter(Files::isRegularFile).toList()) {
        classFiles.add(Files.readAllBytes(file));
      }
    }
    for (var lowered : lower(classFiles).entrySet()) {
      var file = Path.of(arguments[1], lowered.getKey() + ".classdata");
      Files.createDirectories(Objects.requireNonNull(file.getParent()));
      Files.write(file, lowered.getValue());
    }
  }

  /**
   * Returns the rewritten class files, by internal name.
   *
   * @throws IllegalArgumentException with each place that uses something that Java 8 lacks
   */
  static Map<String, byte[]> lower(Collection<byte[]> classFiles) throws IOException {
    // Sort the classes for a reproducible build, because their order decides the names of generated
    // methods.
    var classes = new TreeMap<String, ClassNode>();
    for (var classFile : classFiles) {
      var type = new ClassNode();
      new ClassReader(classFile).accept(type, 0);
      classes.put(type.name, type);
    }
    var java8 = new Java8Api(classes);
    var backports = new Backports(classes, java8);
    var nestmates = new Nestmates(classes);
    for (var type : classes.values()) {
      Records.lower(type);
      Concatenations.lower(type);
      for (var method : List.copyOf(type.methods)) {
        Calls.replace(method, call -> nestmates.reachable(type, call));
        nestmates.openFieldsFor(type, method);
        if (!Backports.isAsWritten(type, method)) {
          Calls.replace(method, backports::redirect);
          Frames.widen(method, name -> java8.lacks(backports.types().getOrDefault(name, name)));
        } else if (Backports.isAsWritten(type)) {
          Frames.widenRecords(method);
        }
      }
    }
    new ApiCheck(java8, backports.types()).require(classes.values());
    var lowered = new TreeMap<String, byte[]>();
    classes.forEach((name, type) -> lowered.put(name, written(type, backports.types())));
    return lowered;
  }

  private static byte[] written(ClassNode type, Map<String, String> replacedTypes) {
    var replaced = Backports.isAsWritten(type) ? Map.<String, String>of() : replacedTypes;
    type.version = Opcodes.V1_8;
    type.nestHostClass = null;
    type.nestMembers = null;
    type.permittedSubclasses = null;
    type.innerClasses.removeIf(inner -> replaced.containsKey(inner.name));
    type.methods.forEach(Lowering::shrink);
    type.fields.forEach(field -> field.signature = null);
    var writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    type.accept(new ClassRemapper(writer, new SimpleRemapper(Opcodes.ASM9, replaced)));
    return writer.toByteArray();
  }

  /**
   * Removes generic signatures, variable names and type annotations from a method, to save space:
   * the jar has each class twice, for Java 17 and for Java 8.
   */
  private static void shrink(MethodNode method) {
    method.signature = null;
    method.parameters = null;
    method.localVariables = null;
    method.visibleTypeAnnotations = null;
    method.visibleLocalVariableAnnotations = null;
  }
}
