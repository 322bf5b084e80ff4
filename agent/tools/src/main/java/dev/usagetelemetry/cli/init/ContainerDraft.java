package dev.usagetelemetry.cli.init;

import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.cli.classfile.ClassShape;
import dev.usagetelemetry.cli.classfile.DeclaredMembers;
import dev.usagetelemetry.cli.classfile.JavaType;
import dev.usagetelemetry.cli.classfile.Signature;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Drafts message fields that count the elements of a server's collections, maps and object arrays.
 * Each count gets its own section.
 */
final class ContainerDraft {

  private final DeclaredMembers members;

  ContainerDraft(ClassFiles classes) {
    this.members = new DeclaredMembers(classes);
  }

  List<DraftedField> fields(List<ValueSource> sources) {
    var found = new ArrayList<DraftedField>();
    for (var source : sources) {
      if (source.kind() == ValueSource.Kind.SETTINGS) {
        continue;
      }
      source
          .fields()
          .forEach(
              (name, signature) -> {
                var type = Signature.ofField(signature, Map.of());
                // Skip an iterator or a stream in a field, because counting would use it up.
                if (isContainer(type) && !members.isReadOnce(type)) {
                  found.add(count(source, name, name, "the field " + name + " is a " + type));
                }
              });
      // Use only the server's own getters. Those of the objects that it refers to often compute
      // their result anew at each call.
      var isServer = source.kind() == ValueSource.Kind.SERVER;
      for (var getter : isServer ? source.getters() : List.<ClassShape.Method>of()) {
        var name = getter.name();
        var type = Signature.ofMethod(getter.signature(), Map.of()).get(0);
        if (isContainer(type)) {
          found.add(count(source, name, name + "()", "the method " + name + " returns a " + type));
        }
      }
    }
    return found;
  }

  private static DraftedField count(ValueSource source, String member, String step, String why) {
    var key = source.nameFor(member);
    var json = "{ \"count\": \"%s.%s\", \"about\": \"Number of %s\" }";
    return new DraftedField(key, "count", json.formatted(source.path(), step, key), why);
  }

  private boolean isContainer(JavaType type) {
    if (type.isArray()) {
      return !type.lastArgument().isPrimitive();
    }
    return !type.isUnknown() && !type.isPrimitive() && members.element(type).isPresent();
  }
}
