package dev.usagetelemetry.it.fault;

import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Clocks that are wrong, or are set while the host runs, and a host that stands still. */
class TimeFaultsIT extends Family {

  private static final String LIBRARY = "faketime/libfaketimeMT.so.1";

  TimeFaultsIT() {
    super("TIME");
  }

  @Override
  List<FaultSequence> courses() throws IOException {
    var faults = new ArrayList<FaultSequence>();
    for (var clock :
        List.of(
            "+10y",
            "-20y",
            "@1970-01-02 00:00:00",
            "@2038-01-19 03:14:00",
            "@2099-12-31 23:59:57")) {
      faults.add(Trial.of("the clock is at " + clock).change(clock(clock)));
    }
    faults.add(setWhileRunning("the clock is set an hour ahead", "+1h"));
    faults.add(setWhileRunning("the clock is set a year ahead", "+1y"));
    faults.add(setWhileRunning("the clock is set a minute back", "-1m"));
    faults.add(setWhileRunning("the clock is set a day back", "-1d"));
    faults.add(setWhileRunning("the clock is set ten years back", "-10y"));
    faults.add(Trial.of("the clock runs at half its speed").change(clock("+0 x0.5")));
    for (var zone : List.of("America/New_York", "Europe/London", "Australia/Lord_Howe")) {
      faults.add(
          Trial.of("the night when daylight saving time ends in " + zone)
              .change(Machine.shell("export TZ=" + zone + ";"))
              .change(clock("@2026-11-01 01:59:58")));
    }
    faults.add(
        Trial.of("the host is paused while a report is due")
            .whileRunning((host, receiver, folder) -> {
              receiver.awaitAny();
              host.signal("SIGSTOP");
              Wait.pause(Duration.ofSeconds(2));
              host.signal("SIGCONT");
            })
            .expect(ExpectedOutput.sends().mayLeaveOut()));
    faults.add(
        Trial.of("the host is paused before its first report")
            .with("first-report", "PT1.5S")
            .whileRunning((host, receiver, folder) -> {
              host.signal("SIGSTOP");
              Wait.pause(Duration.ofSeconds(3));
              host.signal("SIGCONT");
            }));
    return faults;
  }

  /**
   * Sets the clock when the first message has come. The library reads the file each time a program
   * asks for the time.
   */
  private static Trial setWhileRunning(String how, String to) {
    return Trial.of(how)
        .change((command, folder) -> {
          var file = Files.writeString(folder.resolve("clock"), "+0");
          command.variable("FAKETIME_TIMESTAMP_FILE", file.toString());
          command.variable("FAKETIME_NO_CACHE", "1");
          preload(command);
        })
        .whileRunning((host, receiver, folder) -> {
          receiver.awaitAny();
          Files.writeString(folder.resolve("clock"), to);
        });
  }

  private static CommandChange clock(String clock) {
    return (command, folder) -> {
      command.variable("FAKETIME", clock);
      preload(command);
    };
  }

  /** Replaces the clock with that of libfaketime, and leaves the monotonic clock alone. */
  private static void preload(JavaCommand command) throws IOException {
    command.variable("LD_PRELOAD", library().toString());
    command.variable("FAKETIME_DONT_FAKE_MONOTONIC", "1");
    command.variable("DONT_FAKE_MONOTONIC", "1");
    // Its workaround for waits that last too long makes a JVM wait forever.
    command.variable("FAKETIME_FORCE_MONOTONIC_FIX", "0");
  }

  private static Path library() throws IOException {
    try (var places = Files.list(Path.of("/usr/lib"))) {
      return places
          .map(place -> place.resolve(LIBRARY))
          .filter(Files::exists)
          .findFirst()
          .orElseThrow(() -> new AssertionError("libfaketime is not installed"));
    }
  }
}
