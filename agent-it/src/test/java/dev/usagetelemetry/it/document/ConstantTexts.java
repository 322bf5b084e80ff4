package dev.usagetelemetry.it.document;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Reads the string constants in the agent's class files, as the compiler has joined them. */
final class ConstantTexts {

  /** Stands for a value that is known only when the program runs. */
  static final String VALUE = "\u0001";

  /** Maven starts unit tests in the module's folder, and reports elsewhere. */
  private static final Path AGENT = Path.of(System.getProperty("it.module", ""), "../agent");

  private ConstantTexts() {}

  /** Texts with a space, from the module {@code runtime} or {@code tools}. */
  static List<String> of(String module) throws IOException {
    var texts = new ArrayList<String>();
    try (var files = Files.walk(AGENT.resolve(module).resolve("target/classes"))) {
      for (var file : files.filter(file -> file.toString().endsWith(".class")).toList()) {
        texts.addAll(in(Files.readAllBytes(file)));
      }
    }
    return texts.stream().filter(text -> text.contains(" ")).distinct().toList();
  }

  /** Reads the constant pool: JVMS 4.4. */
  private static List<String> in(byte[] classFile) throws IOException {
    var texts = new ArrayList<String>();
    var in = new DataInputStream(new ByteArrayInputStream(classFile));
    in.skipNBytes(8);
    var size = in.readUnsignedShort();
    for (var index = 1; index < size; index++) {
      switch (in.readUnsignedByte()) {
        case 1 -> texts.add(in.readUTF());
        case 5, 6 -> {
          in.skipNBytes(8);
          index++;
        }
        case 7, 8, 16, 19, 20 -> in.skipNBytes(2);
        case 15 -> in.skipNBytes(3);
        default -> in.skipNBytes(4);
      }
    }
    return texts;
  }
}
