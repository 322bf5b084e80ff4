package dev.usagetelemetry.it.fault;

import java.util.ArrayList;
import java.util.List;

/** Machines that lack something: a disk, a home, a user, a standard error. */
class MachineFaultsIT extends Family {

  MachineFaultsIT() {
    super("MACHINES");
  }

  @Override
  List<FaultSequence> courses() {
    var faults = new ArrayList<FaultSequence>();
    faults.add(trial("a user without a name or a home", Machine.asNobody()));
    faults.add(trial("a read-only file system", Machine.mounted(READ_ONLY)));
    faults.add(
        trial(
            "a temporary folder mounted noexec",
            Machine.mounted("mount -t tmpfs -o noexec none /tmp")));
    faults.add(trial("a temporary folder that is full", Machine.mounted(FULL)));
    faults.add(
        trial(
                "a temporary folder that only root may enter",
                Machine.mounted("mount -t tmpfs -o mode=700 none /tmp"))
            .change(Machine.asNobody()));
    faults.add(Trial.of("a temporary folder that is missing").options("-Djava.io.tmpdir=/no/such"));
    faults.add(trial("no HOME", Machine.shell("unset HOME;")));
    faults.add(trial("a HOME that is missing", Machine.shell("export HOME=/no/such;")));
    faults.add(trial("an empty environment", (command, folder) -> command.under("env", "-i")));
    faults.add(trial("no PATH", Machine.shell("unset PATH;")));
    faults.add(trial("new files that nobody may read", Machine.shell("umask 777;")));
    faults.add(trial("no /sys", Machine.mounted("mount -t tmpfs none /sys")));
    faults.add(trial("no users and no hosts", Machine.mounted(NO_NAMES)));
    faults.add(trial("standard input is closed", Machine.shell("exec <&-;")));
    faults.add(trial("standard input is a device", Machine.shell("exec </dev/zero;")));
    faults.add(
        trial("standard error is closed", Machine.shell("exec 2>&-;"))
            .expect(ExpectedOutput.sendsNothing()));
    faults.add(
        trial("standard error is a full device", Machine.shell("exec 2>/dev/full;"))
            .expect(ExpectedOutput.sendsNothing()));
    faults.add(trial("standard output is closed", Machine.shell("exec >&-;")));
    faults.add(trial("standard output is a full device", Machine.shell("exec >/dev/full;")));
    faults.add(
        trial("all three standard streams are closed", Machine.shell("exec <&- >&- 2>&-;"))
            .expect(ExpectedOutput.sendsNothing()));
    faults.add(
        trial("standard error is a broken pipe", Machine.shell(BROKEN_PIPE))
            .expect(ExpectedOutput.sendsNothing()));
    faults.add(
        trial("a hangup is ignored, as under nohup", (command, folder) -> command.under("nohup")));
    faults.add(trial("a separate session", (command, folder) -> command.under("setsid", "--wait")));
    faults.add(
        // With the lowest, a JVM does not start within minutes on a busy machine.
        trial("a low priority", (command, folder) -> command.under("nice", "-n", "10"))
            // Next to busy processes, a reading can take longer than it may.
            .expect(ExpectedOutput.sends().mayLeaveOut()));
    faults.add(
        trial("one processor", (command, folder) -> command.under("taskset", "--cpu-list", "0")));
    faults.add(trial("40 open files at most", Machine.limited("--nofile=40")));
    faults.add(trial("files of at most 64 KiB", Machine.limited("--fsize=65536")));
    faults.add(
        trial("no core dumps and no locked memory", Machine.limited("--core=0", "--memlock=0")));
    faults.add(
        trial("33 threads at most, of which the host needs 30", Machine.limited("--nproc=33"))
            .change(Machine.asUser(12346))
            .options("-Xlog:os+thread=off")
            .expect(ExpectedOutput.dependsOnTheJvm()));
    faults.add(trial("a stack of 64 MB", Machine.limited("--stack=67108864")));
    for (var locale : List.of("C", "POSIX", "tr_TR.UTF-8", "xx_YY.nonsense")) {
      faults.add(trial("the locale " + locale, Machine.shell("export LC_ALL=" + locale + ";")));
    }
    for (var zone : List.of("Nowhere/Atall", "America/New_York", ":", "Pacific/Apia")) {
      faults.add(trial("the time zone " + zone, Machine.shell("export TZ=" + zone + ";")));
    }
    return faults;
  }

  private static final String READ_ONLY =
      "mkdir -p $F/base; mount -t tmpfs none $F/base; mount -o remount,bind,ro /";

  private static final String NO_NAMES =
      "for f in passwd group hosts; do mount --bind /dev/null /etc/$f; done";

  private static final String FULL =
      "mount -t tmpfs -o size=64k none /tmp; head -c 65536 /dev/zero > /tmp/x";

  private static final String BROKEN_PIPE =
      "mkfifo $F/pipe; sleep 0.2 < $F/pipe & exec 2> $F/pipe; wait;";

  private static Trial trial(String what, CommandChange change) {
    return Trial.of(what).change(change);
  }
}
