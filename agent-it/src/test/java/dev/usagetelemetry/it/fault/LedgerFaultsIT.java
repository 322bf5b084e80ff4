package dev.usagetelemetry.it.fault;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Ledgers that cannot be written, and files that are not ledgers. The agent still sends a message
 * that it cannot keep.
 */
class LedgerFaultsIT extends Family {

  /** Held as long as this JVM lives: the garbage collector would release them. */
  private static final List<FileLock> LOCKS = new CopyOnWriteArrayList<>();

  LedgerFaultsIT() {
    super("LEDGERS");
  }

  @Override
  List<FaultSequence> courses() {
    var faults = new ArrayList<FaultSequence>();
    for (var odd :
        EnumSet.complementOf(EnumSet.of(OddFile.UNTERMINATED, OddFile.WIDE, OddFile.SOCKET))) {
      faults.add(
          Trial.of("the ledger is " + odd)
              .with("ledger", odd::createIn)
              .expect(ExpectedOutput.sendsOrStaysOff()));
    }
    faults.add(
        Trial.of("the ledger is another program's log")
            .with("ledger", LedgerFaultsIT::writeLog)
            .expect(ExpectedOutput.sends().saying(ExpectedOutput.NOT_KEPT)));
    faults.add(
        Trial.of("the folder of the ledger is missing")
            .with("ledger", "/there/is/no/such/folder/ledger.json")
            .expect(ExpectedOutput.sendsOrStaysOff()));
    faults.add(
        Trial.of("the ledger is not writable")
            .with("ledger", FileFaultsIT::unreadable)
            .change(Machine.asNobody())
            .expect(ExpectedOutput.sends().saying(ExpectedOutput.NOT_KEPT)));
    faults.add(
        Trial.of("the folder of the ledger has no search permission")
            .with("ledger", FileFaultsIT::fileInClosedFolder)
            .change(Machine.asNobody())
            .expect(ExpectedOutput.sendsOrStaysOff()));
    faults.add(
        Trial.of("the disk of the ledger is full")
            .with("ledger", folder -> folder + "/small/ledger.json")
            .change(
                Machine.mounted(
                    "mkdir $F/small; mount -t tmpfs -o size=64k none $F/small;"
                        + " head -c 65536 /dev/zero > $F/small/x"))
            .expect(ExpectedOutput.sends().saying(ExpectedOutput.NOT_KEPT)));
    faults.add(
        Trial.of("the disk of the ledger is full in the middle of a line")
            .with("ledger", folder -> folder + "/small/ledger.json")
            .change(
                Machine.mounted(
                    "mkdir $F/small; mount -t tmpfs -o size=64k none $F/small;"
                        + " head -c 61000 /dev/zero > $F/small/x"))
            .expect(ExpectedOutput.sendsOrStaysOff()));
    faults.add(
        Trial.of("the disk of the ledger is read-only")
            .with("ledger", folder -> folder + "/small/ledger.json")
            .change(Machine.mounted("mkdir $F/small; mount -t tmpfs -o ro none $F/small"))
            .expect(ExpectedOutput.sends().saying(ExpectedOutput.NOT_KEPT)));
    faults.add(
        Trial.of("the last line of the ledger was cut short")
            .with("ledger", folder -> ledgerWith(folder, "{\"n\":1,\"time\":\"20"))
            .expect(ExpectedOutput.sendsOrStaysOff()));
    faults.add(
        Trial.of("the ledger has a byte that is not UTF-8")
            .with(
                "ledger",
                folder ->
                    Files.write(
                        folder.resolve("ledger.json"), new byte[] {'{', (byte) 0xff, '}', '\n'}))
            .expect(ExpectedOutput.sendsOrStaysOff()));
    faults.add(
        Trial.of("the ledger is one line of a megabyte")
            .with("ledger", folder -> ledgerWith(folder, "x".repeat(1 << 20)))
            .expect(ExpectedOutput.sendsOrStaysOff()));
    faults.add(Trial.of("the ledger is empty").with("ledger", folder -> ledgerWith(folder, "")));
    faults.add(
        Trial.of("the ledger is deleted while the host runs")
            .with("ledger", folder -> folder + "/ledger.json")
            .whileRunning((host, receiver, folder) -> {
              receiver.awaitAny();
              Files.deleteIfExists(folder.resolve("ledger.json"));
            }));
    faults.add(
        Trial.of("the folder of the ledger is moved while the host runs")
            .with(
                "ledger",
                folder -> Files.createDirectory(folder.resolve("kept")).resolve("ledger.json"))
            .whileRunning((host, receiver, folder) -> {
              receiver.awaitAny();
              Files.move(folder.resolve("kept"), folder.resolve("gone"));
            })
            .expect(ExpectedOutput.sendsOrStaysOff()));
    faults.add(
        Trial.of("the ledger is locked by another process")
            .with(
                "ledger",
                folder -> {
                  LOCKS.add(
                      FileChannel.open(folder.resolve("ledger.json.lock"), CREATE, WRITE).lock());
                  return folder + "/ledger.json";
                })
            .expect(ExpectedOutput.sendsOrStaysOff()));
    return faults;
  }

  private static Path writeLog(Path folder) throws IOException {
    return Files.writeString(folder.resolve("app.log"), "INFO started\n".repeat(200_000));
  }

  private static String ledgerWith(Path folder, String content) throws IOException {
    return Files.writeString(folder.resolve("ledger.json"), content).toString();
  }
}
