package dev.usagetelemetry.it.fault;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;

/** Settings that name files that are odd or cannot be read. */
class FileFaultsIT extends Family {

  FileFaultsIT() {
    super("FILES");
  }

  @Override
  List<FaultSequence> courses() {
    var faults = new ArrayList<FaultSequence>();
    for (var odd : OddFile.values()) {
      faults.add(named("config", odd).staysOff("setting .*"));
    }
    for (var odd : EnumSet.complementOf(EnumSet.of(OddFile.UNTERMINATED, OddFile.FOLDER))) {
      faults.add(named("profiles", odd).staysOff(".*"));
    }
    faults.add(config("starts with a byte order mark", "\ufeffprecision=coarse\n"));
    faults.add(config("has Windows line endings", "precision=coarse\r\ncompany=X\r\n"));
    faults.add(config("is empty", ""));
    faults.add(config("names another configuration", "config=x\n").staysOff("setting config.*"));
    faults.add(config("has an unknown key", "consol=auto\n").staysOff("setting consol.*"));
    faults.add(
        config("sets a switch twice", "optout=true\noptout=false\n")
            .expect(ExpectedOutput.sendsNothing()));
    faults.add(config("contains NUL", "company=a\u0000b\n").staysOff("setting company.*"));
    faults.add(
        Trial.of("the configuration is in Latin-1")
            .with(
                "config",
                folder ->
                    Files.write(
                        folder.resolve("c"),
                        "# caf\u00e9\ncompany=caf\u00e9\n".getBytes(ISO_8859_1)))
            .expect(ExpectedOutput.sendsOrStaysOff()));
    faults.add(
        Trial.of("the configuration is not readable")
            .with("config", FileFaultsIT::unreadable)
            .change(Machine.asNobody())
            .staysOff("setting config.*"));
    faults.add(
        Trial.of("the configuration's folder has no search permission")
            .with("config", FileFaultsIT::fileInClosedFolder)
            .change(Machine.asNobody())
            .staysOff("setting config.*"));
    faults.add(
        Trial.of("a profile is not readable")
            .with("profiles", FileFaultsIT::unreadable)
            .change(Machine.asNobody())
            .staysOff(".*"));
    for (var odd :
        EnumSet.of(
            OddFile.PIPE, OddFile.DANGLING, OddFile.FOLDER, OddFile.HUGE, OddFile.CIRCULAR)) {
      faults.add(
          Trial.of("a profile in a folder of profiles is " + odd)
              .with(
                  "profiles",
                  folder -> {
                    var profiles = Files.createDirectory(folder.resolve("profiles"));
                    var made = odd.createIn(Files.createDirectory(folder.resolve("odds")));
                    Files.createSymbolicLink(profiles.resolve("x.json"), made);
                    return profiles;
                  })
              .expect(ExpectedOutput.sendsOrStaysOff()));
    }
    return faults;
  }

  private static Trial named(String key, OddFile odd) {
    return Trial.of("the setting " + key + " names " + odd).with(key, odd::createIn);
  }

  private static Trial config(String how, String content) {
    return Trial.of("the configuration " + how)
        .with("config", folder -> Files.writeString(folder.resolve("c"), content));
  }

  static Path unreadable(Path folder) throws IOException {
    var file = Files.writeString(folder.resolve("unreadable"), "company=X\n");
    Machine.run(folder, "chmod", "000", file.toString());
    return file;
  }

  static Path fileInClosedFolder(Path folder) throws IOException {
    var wall = Files.createDirectory(folder.resolve("wall"));
    var file = Files.writeString(wall.resolve("file"), "company=X\n");
    Machine.run(folder, "chmod", "0700", wall.toString());
    return file;
  }
}
