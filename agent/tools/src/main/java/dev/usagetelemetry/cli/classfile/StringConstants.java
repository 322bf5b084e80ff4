package dev.usagetelemetry.cli.classfile;

import java.util.HashSet;
import java.util.Set;
import net.bytebuddy.jar.asm.ClassReader;

public final class StringConstants {

  /** The tag of {@code CONSTANT_String} in a class file's constant pool. */
  private static final int STRING = 8;

  private StringConstants() {}

  /** Returns those of the wanted strings that occur as a literal in any class. */
  public static Set<String> among(Set<String> wanted, ClassFiles classes) {
    var found = new HashSet<String>();
    for (var name : classes.names()) {
      if (found.size() == wanted.size()) {
        break;
      }
      try {
        search(new ClassReader(classes.classFile(name).orElseThrow()), wanted, found);
      } catch (IllegalArgumentException | IndexOutOfBoundsException damaged) {
        // Skip a damaged class file. It is reported elsewhere if the profile needs that class.
      }
    }
    return found;
  }

  private static void search(ClassReader reader, Set<String> wanted, Set<String> found) {
    var buffer = new char[reader.getMaxStringLength()];
    for (var index = 1; index < reader.getItemCount(); index++) {
      // A constant pool entry has the offset 0 if it is the unused second slot of a long or a
      // double.
      var offset = reader.getItem(index);
      if (offset > 0 && reader.readByte(offset - 1) == STRING) {
        var text = reader.readUTF8(offset, buffer);
        if (wanted.contains(text)) {
          found.add(text);
        }
      }
    }
  }
}
