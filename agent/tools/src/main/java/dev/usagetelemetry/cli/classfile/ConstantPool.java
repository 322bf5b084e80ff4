package dev.usagetelemetry.cli.classfile;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import net.bytebuddy.jar.asm.ClassReader;

/** Finds names of classes and string literals in the constant pool of a class file (JVMS 4.4). */
public final class ConstantPool {

  private static final int UTF8_TAG = 1;
  private static final int CLASS_TAG = 7;
  private static final int STRING_TAG = 8;

  /** Matches a class in a descriptor or a signature, which is also how annotations name a class. */
  private static final Pattern IN_DESCRIPTOR = Pattern.compile("L([\\p{L}\\d_/$]{1,300}+)[;<]");

  private ConstantPool() {}

  static Set<String> classesIn(byte[] classFile) {
    var reader = new ClassReader(classFile);
    var names = new TreeSet<String>();
    texts(reader, CLASS_TAG).forEach(name -> names.add(name.replace('/', '.')));
    offsets(reader, UTF8_TAG)
        .mapToObj(at -> new String(classFile, at + 2, reader.readUnsignedShort(at), UTF_8))
        .flatMap(text -> IN_DESCRIPTOR.matcher(text).results())
        .forEach(found -> names.add(found.group(1).replace('/', '.')));
    return names;
  }

  /** Returns the string literals of a class file; empty if that file is damaged. */
  public static List<String> stringsIn(byte[] classFile) {
    try {
      return texts(new ClassReader(classFile), STRING_TAG);
    } catch (IllegalArgumentException | IndexOutOfBoundsException damaged) {
      return List.of(); // The damage is reported elsewhere if the profile needs that class.
    }
  }

  private static List<String> texts(ClassReader reader, int tag) {
    var buffer = new char[reader.getMaxStringLength()];
    return offsets(reader, tag).mapToObj(at -> reader.readUTF8(at, buffer)).toList();
  }

  private static IntStream offsets(ClassReader reader, int tag) {
    // The unused second slot of a long or a double has the offset 0.
    return IntStream.range(1, reader.getItemCount())
        .map(reader::getItem)
        .filter(at -> at > 0 && reader.readByte(at - 1) == tag);
  }
}
