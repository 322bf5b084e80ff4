package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.cli.NamedProfile;
import dev.usagetelemetry.cli.check.ProfileCheck;
import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.cli.resolve.Finding;
import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.profile.ProfileReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.commons.ClassRemapper;
import net.bytebuddy.jar.asm.commons.Remapper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code check} notices the renaming of each member that a profile in docs/examples names. */
class RenamedMembersIT {
  /**
   * Renames in the profile, which is quick even with the 100,000 classes of Neo4j. An alternative
   * of an array is tried alone, since another one may rightly take its place.
   */
  @ParameterizedTest
  @ValueSource(strings = {"event-store", "hsqldb", "hivemq", "hazelcast", "neo4j", "camunda"})
  void each_name_that_the_server_does_not_have_fails_the_check(String id) throws Exception {
    var places = List.of(Path.of(classPath(id).replace("/*", "")));
    var classes = ClassFiles.in(places);
    var profile = NamedProfile.of(VendorServer.profile(id).toString(), List.of(places)).text();
    assertThat(errors(profile, classes)).isEmpty();
    var renamings = Renaming.allOf(profile);

    var unnoticed = new ArrayList<String>();
    for (var renaming : renamings) {
      if (errors(renaming.profile(), classes).isEmpty()) {
        unnoticed.add(renaming.expression());
      }
    }

    System.out.printf("%s: %s renamings%n", id, renamings.size());
    assertThat(renamings).hasSizeGreaterThanOrEqualTo(5);
    // The profile only asks whether this capture exists, which says that it may be missing.
    assertThat(unnoticed)
        .hasSize(id.equals("camunda") ? 1 : 0)
        .allMatch(hook -> hook.contains("AutoConfiguration"));
  }

  /** Renames in the class files, as a vendor's refactoring does, also the constants of enums. */
  @Test
  void each_member_that_the_event_store_renames_fails_the_check(@TempDir Path folder)
      throws Exception {
    var profile = Files.readString(VendorServer.profile("event-store"));
    var store = ClassFiles.in(List.of(Built.jar("event-store.jar")));
    var members = new TreeSet<String>();
    for (var className : store.names()) {
      var shape = store.find(className).orElseThrow();
      members.addAll(shape.fields().keySet());
      shape.methods().forEach(method -> members.add(method.name()));
    }
    // Enums declare values(), but the profile calls that of a map.
    members.remove("values");
    members.removeIf(name ->
        !profile.matches(
            "(?s).*(\\.\\Q%1$s\\E\\b|['\"](?=[A-Z_]{3})\\Q%1$s\\E['\"]).*".formatted(name)));

    assertThat(members).contains("onStop", "register", "isStandard", "CATCHING_UP");
    for (var member : members) {
      assertThat(errors(profile, renamed(member, store, folder.resolve(member))))
          .as(member)
          .isNotEmpty();
    }
  }

  private static ClassFiles renamed(String member, ClassFiles classes, Path folder)
      throws IOException {
    var renaming =
        new Remapper(Opcodes.ASM9) {
          @Override
          public String mapMethodName(String owner, String name, String descriptor) {
            return mapFieldName(owner, name, descriptor);
          }

          @Override
          public String mapFieldName(String owner, String name, String descriptor) {
            return name.equals(member) && owner.startsWith("com/example/") ? name + "2" : name;
          }
        };
    for (var name : classes.names()) {
      var writer = new ClassWriter(0);
      new ClassReader(classes.classFile(name).orElseThrow())
          .accept(new ClassRemapper(writer, renaming), 0);
      var file = folder.resolve(name.replace('.', '/') + ".class");
      Files.createDirectories(file.getParent());
      Files.write(file, writer.toByteArray());
    }
    return ClassFiles.in(List.of(folder));
  }

  private static List<Finding> errors(String profile, ClassFiles classes) throws Exception {
    return ProfileCheck.against(Map.of("one", classes), ProfileReader.read(profile))
        .findings()
        .stream()
        .filter(finding -> finding.severity() == Finding.Severity.ERROR)
        .toList();
  }

  private static String classPath(String id) throws IOException {
    return switch (id) {
      case "hsqldb" -> Artifacts.classPath("hsqldb", "org.hsqldb:hsqldb:2.7.4");
      case "hivemq" -> HiveMqExampleIT.classPath();
      case "hazelcast" -> HazelcastExampleIT.classPath();
      case "neo4j" -> Neo4jExampleIT.classPath();
      case "camunda" -> CamundaExampleIT.classPath();
      default -> Built.jar("event-store.jar").toString();
    };
  }
}
