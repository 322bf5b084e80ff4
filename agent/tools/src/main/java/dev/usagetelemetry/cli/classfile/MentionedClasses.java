package dev.usagetelemetry.cli.classfile;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import net.bytebuddy.jar.asm.ClassReader;

/** Finds the names of classes in the constant pool of a class file (JVMS 4.4). */
final class MentionedClasses {

  private static final int UTF8_TAG = 1;
  private static final int CLASS_TAG = 7;

  /** Matches a class in a descriptor or a signature, which is also how annotations name a class. */
  private static final Pattern IN_DESCRIPTOR = Pattern.compile("L([\\p{L}\\d_/$]{1,300}+)[;<]");

  private MentionedClasses() {}

  static Set<String> in(byte[] classFile) {
    var reader = new ClassReader(classFile);
    var buffer = new char[reader.getMaxStringLength()];
    var names = new TreeSet<String>();
    for (var index = 1; index < reader.getItemCount(); index++) {
      var offset = reader.getItem(index);
      // The unused second slot of a long or a double has the offset 0.
      var tag = offset == 0 ? 0 : reader.readByte(offset - 1);
      if (tag == CLASS_TAG) {
        names.add(reader.readUTF8(offset, buffer).replace('/', '.'));
      } else if (tag == UTF8_TAG) {
        var text = new String(classFile, offset + 2, reader.readUnsignedShort(offset), UTF_8);
        for (var found = IN_DESCRIPTOR.matcher(text); found.find(); ) {
          names.add(found.group(1).replace('/', '.'));
        }
      }
    }
    return names;
  }
}
