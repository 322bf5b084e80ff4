package dev.usagetelemetry.lowering;

import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Handle;
import org.objectweb.asm.tree.ClassNode;

/**
 * Knows which classes and members exist on Java 8: our own, and the JDK's API from {@code ct.sym},
 * as {@code javac --release 8} sees it. The build thus needs no JDK 8.
 */
final class Java8Api {

  /**
   * Matches the entries of {@code ct.sym} for Java 8. An entry's first folder has one character for
   * each release in which the class is the same.
   */
  private static final Pattern OF_JAVA_8 = Pattern.compile("[^/]*8[^/]*/[^/]+/(.*)\\.sig");

  private final Map<String, ClassNode> lowered;
  private final Map<String, ClassNode> jdk = new HashMap<>();

  Java8Api(Map<String, ClassNode> lowered) throws IOException {
    this.lowered = lowered;
    try (var symbols = new ZipFile(new File(System.getProperty("java.home"), "lib/ct.sym"))) {
      for (var entry : Collections.list(symbols.entries())) {
        var name = OF_JAVA_8.matcher(entry.getName());
        if (name.matches()) {
          try (var in = symbols.getInputStream(entry)) {
            var type = new ClassNode();
            // These files have the version of the running JDK, which may be too new for ASM.
            new ClassReader(Java7.relabeled(in.readAllBytes())).accept(type, ClassReader.SKIP_CODE);
            jdk.put(name.group(1), type);
          }
        }
      }
    }
  }

  /** Returns whether a class is in the running JDK, but not in Java 8. */
  boolean lacks(String type) {
    return find(type) == null
        && ClassLoader.getPlatformClassLoader().getResource(type + ".class") != null;
  }

  /**
   * Returns whether a method or field is missing on Java 8 from a class and its supertypes. False
   * if one of these types is a library's, which cannot be inspected.
   */
  boolean lacks(String owner, String name, String descriptor) {
    for (var each : name.equals("<init>") ? Set.of(owner) : withSupertypes(owner)) {
      var type = find(each);
      if (type == null ? !lacks(each) : declares(type, name, descriptor)) {
        return false;
      }
    }
    return true;
  }

  private static boolean declares(ClassNode type, String name, String descriptor) {
    // MethodHandle.invoke is signature polymorphic, so any descriptor is valid.
    return (type.name.equals("java/lang/invoke/MethodHandle") && name.matches("invoke(Exact)?"))
        || Calls.declared(type, name, descriptor).isPresent()
        || type.fields.stream().anyMatch(field -> field.name.equals(name));
  }

  /**
   * Returns whether {@code owner} is one of our own classes and declares the called method itself,
   * so that the call needs no backport.
   */
  boolean isOverriddenIn(String owner, Handle call) {
    var type = lowered.get(owner);
    return type != null && Calls.declared(type, call.getName(), call.getDesc()).isPresent();
  }

  /** Returns a class and all its supertypes, the nearest first. */
  Set<String> withSupertypes(String name) {
    var all = new ArrayList<>(List.of(name));
    for (var i = 0; i < all.size(); i++) {
      var type = find(all.get(i));
      if (type != null && type.superName != null) {
        all.add(type.superName);
        all.addAll(type.interfaces);
      }
    }
    return new LinkedHashSet<>(all);
  }

  private @Nullable ClassNode find(String name) {
    return lowered.getOrDefault(name, jdk.get(name));
  }
}
