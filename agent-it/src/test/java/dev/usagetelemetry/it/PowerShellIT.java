package dev.usagetelemetry.it;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.document.FencedBlock;
import dev.usagetelemetry.it.process.JavaCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the manuals' commands in a real PowerShell, with programs that print their arguments. */
@Tag("full")
@Tag("any-jdk")
class PowerShellIT {

  /** The folder is where {@code .ci/missing} installs PowerShell. */
  private static final String PATH = System.getenv("PATH") + ":/opt/pwsh/bin";

  @TempDir Path directory;

  @Test
  void maven_and_java_get_the_same_arguments_as_from_sh() throws IOException {
    for (var program : List.of("mvn", "java")) {
      var file =
          Files.writeString(directory.resolve(program), "#!/bin/sh\nprintf '[%s]' \"$@\"; echo\n");
      Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }
    var script = Files.writeString(directory.resolve("commands.ps1"), commands()).toString();

    assertThat(typed("pwsh", "-NoProfile", "-File", script))
        .contains("[-Dmaven.test.skip]")
        .isEqualTo(typed("sh", script));
  }

  /** Joins continued lines, as the guide for operators tells users of PowerShell to do. */
  private static String commands() throws IOException {
    var blocks = new ArrayList<FencedBlock>();
    for (var manual : List.of(Built.documents(), Built.collectorsManual())) {
      blocks.addAll(FencedBlock.in(manual.resolveSibling("README.md")));
      try (var files = Files.walk(manual)) {
        for (var page : files.filter(each -> each.toString().endsWith(".md")).toList()) {
          // The recipes are for Linux.
          if (!page.toString().contains("recipes")) {
            blocks.addAll(FencedBlock.in(page));
          }
        }
      }
    }
    return blocks.stream()
        .filter(FencedBlock::isCommand)
        .flatMap(block -> block.text().replace("\\\n", "").lines())
        .filter(line -> line.matches("(mvn|java) .*"))
        .collect(joining("\n"));
  }

  private String typed(String... shell) throws IOException {
    return new JavaCommand(directory)
        .program(Path.of("env"), shell)
        .variable("PATH", directory + ":" + PATH)
        .variable("HOME", directory.toString())
        .variable("POWERSHELL_TELEMETRY_OPTOUT", "1")
        .variable("POWERSHELL_UPDATECHECK", "Off")
        .succeed()
        .out();
  }
}
