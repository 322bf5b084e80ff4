package dev.usagetelemetry.it.fault;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Folders in which the agent cannot store a key. Messages still leave, with ids of the process. */
class KeyFaultsIT extends Family {

  private static final String NOT_STORED =
      "Usage telemetry: ids change at each start, since the key's file beans-telemetry-key.txt ";
  private static final String FOLDER =
      Pattern.quote(". Its folder is the value of property('home')");

  KeyFaultsIT() {
    super("KEYS");
  }

  @Override
  List<FaultSequence> courses() {
    return List.of(
        mounted("is read-only", "mount -t tmpfs -o ro none $F/home", "cannot be written"),
        mounted(
            "is on a full disk",
            "mount -t tmpfs -o size=64k none $F/home; head -c 65536 /dev/zero > $F/home/x",
            "cannot be written"),
        // No program serves this file system, so each call waits, as with a dead NFS server.
        mounted(
            "hangs",
            "exec 3<>/dev/fuse; mount -i -t fuse -o fd=3,rootmode=40000,user_id=0,group_id=0 none $F/home",
            "took too long"),
        trial("is missing", "cannot be made, because its folder does not exist")
            .afterExit(folder -> assertThat(folder.resolve("home")).doesNotExist()));
  }

  private static Trial mounted(String fault, String script, String problem) {
    return trial(fault, problem).change(Machine.mounted("mkdir $F/home; " + script));
  }

  private static Trial trial(String fault, String problem) {
    return Trial.of("the folder of the key " + fault)
        .on(Host.SMALL)
        .with("profiles", KeyFaultsIT::profile)
        .withProperty("home", folder -> folder.resolve("home"))
        .expect(ExpectedOutput.sends().saying(NOT_STORED + problem + FOLDER));
  }

  private static Path profile(Path folder) throws IOException {
    var file = BeansProfile.writeTo(folder, "");
    var key = "\"pseudonymKey\": { \"storedIn\": \"property('home')\" }, \"capture\"";
    return Files.writeString(file, Files.readString(file).replace("\"capture\"", key));
  }
}
