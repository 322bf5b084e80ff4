package dev.usagetelemetry.cli.classfile;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import net.bytebuddy.jar.asm.AnnotationVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import org.jspecify.annotations.Nullable;

/**
 * Finds a Kotlin class's properties of the type {@code Duration}. The compiler stores one as a
 * {@code long} that has its unit in the lowest bit, so the field is not the number that it seems.
 *
 * <p>Only the annotation {@code kotlin.Metadata} shows that for a private property. Its {@code d1}
 * is a Protobuf message (Kotlin's {@code metadata.proto}), whose names are indexes into {@code d2}.
 * Kotlin's own reader would add its standard library to the agent's jar.
 */
final class KotlinDurations extends AnnotationVisitor {

  static final String ANNOTATION = "Lkotlin/Metadata;";
  static final String DESCRIPTOR = "Lkotlin/time/Duration;";

  /** The end of the name of a getter that returns a duration: a hash of that type. */
  static final String GETTER_SUFFIX = "-UwyO8pc";

  private static final int PROPERTY_OF_CLASS = 10;
  private static final int PROPERTY_OF_FILE = 4;
  private static final int NAME_OF_PROPERTY = 2;
  private static final int TYPE_OF_PROPERTY = 3;
  private static final int CLASS_OF_TYPE = 6;

  private final List<String> d1 = new ArrayList<>();
  private final List<String> d2 = new ArrayList<>();
  private boolean isClass = true;

  KotlinDurations() {
    super(Opcodes.ASM9);
  }

  @Override
  public void visit(String name, Object value) {
    isClass &= !name.equals("k") || value.equals(1);
  }

  @Override
  public AnnotationVisitor visitArray(String name) {
    var strings = name.equals("d1") ? d1 : name.equals("d2") ? d2 : new ArrayList<String>();
    return new AnnotationVisitor(Opcodes.ASM9) {
      @Override
      public void visit(@Nullable String unnamed, Object value) {
        strings.add(value.toString());
      }
    };
  }

  /** Returns the names of the properties; none if the metadata has another format. */
  List<String> properties() {
    if (!d2.contains(DESCRIPTOR)) {
      return List.of();
    }
    try {
      // A marker of one character and a table of string types come before the message.
      var bytes = ByteBuffer.wrap(String.join("", d1).substring(1).getBytes(ISO_8859_1));
      take(bytes, varint(bytes));
      return fields(bytes, isClass ? PROPERTY_OF_CLASS : PROPERTY_OF_FILE).stream()
          .filter(this::isDuration)
          .flatMap(property -> strings(property, NAME_OF_PROPERTY).stream())
          .toList();
    } catch (RuntimeException otherFormat) {
      return List.of();
    }
  }

  private boolean isDuration(ByteBuffer property) {
    return fields(property, TYPE_OF_PROPERTY).stream()
        .anyMatch(type -> strings(type, CLASS_OF_TYPE).contains(DESCRIPTOR));
  }

  private List<String> strings(ByteBuffer message, int number) {
    return fields(message, number).stream().map(index -> d2.get(varint(index))).toList();
  }

  /** Returns the contents of the fields with this number. Kotlin has numbers and messages only. */
  private static List<ByteBuffer> fields(ByteBuffer message, int number) {
    var contents = new ArrayList<ByteBuffer>();
    for (var bytes = message.slice(); bytes.hasRemaining(); ) {
      var tag = varint(bytes);
      var fromHere = bytes.slice();
      var valueOrLength = varint(bytes);
      var content = (tag & 7) == 2 ? take(bytes, valueOrLength) : fromHere;
      if (tag >>> 3 == number) {
        contents.add(content);
      }
    }
    return contents;
  }

  private static ByteBuffer take(ByteBuffer bytes, int length) {
    var taken = bytes.slice(bytes.position(), length);
    bytes.position(bytes.position() + length);
    return taken;
  }

  private static int varint(ByteBuffer bytes) {
    var next = bytes.get();
    return next >= 0 ? next : (next & 0x7f) | (varint(bytes) << 7);
  }
}
