package dev.usagetelemetry.ledger;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatNoException;

import dev.usagetelemetry.Wait;
import dev.usagetelemetry.consent.Consent;
import dev.usagetelemetry.consent.Decisions;
import dev.usagetelemetry.ledger.Entry.Evidence;
import dev.usagetelemetry.report.Message;
import dev.usagetelemetry.report.Report;
import dev.usagetelemetry.report.Value;
import dev.usagetelemetry.schedule.CycleListener.NotRecorded;
import dev.usagetelemetry.schedule.CycleOutcome;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

class LedgerTest {

  private static final Instant NOW = Instant.parse("2026-11-25T18:00:00.123Z");
  private static final Report REPORT =
      new Report(new Message(Map.of("version", new Value.Version("4.4.0"))), Map.of(), Map.of());

  private static final Consent.Granted GRANTED = Decisions.grantedTo("https://example.org/t");

  private static final UUID KEY = UUID.fromString("0b6f3c1e-5d2a-4f7b-9c44-7e1a2d9b8f30");
  private static final CycleOutcome SENT = new CycleOutcome(CycleOutcome.Kind.SENT);
  private static final long FULL = 8L << 20;

  @TempDir Path folder;

  @Test
  void a_later_start_remembers_a_notice() throws Exception {
    var notice = "\"Åke Müller\" 1.10 is available";
    var first = listener(file());
    assertThat(first.remembers(notice)).isFalse();
    first.noticed(notice);
    first.ended(REPORT, new CycleOutcome(CycleOutcome.Kind.OPTED_OUT), GRANTED);
    first.ended(REPORT, new CycleOutcome(CycleOutcome.Kind.OPTED_OUT), GRANTED);

    assertThat(listener(file()).remembers(notice)).isTrue();
    assertThat(listener(file()).remembers("1.10 is available")).isFalse();
    assertThat(Files.readAllLines(file()).get(1)).doesNotContain("notices");
  }

  @Test
  void writes_a_line_before_and_after_sending_a_message() throws Exception {
    var listener = listener(file());
    listener.sending(REPORT, GRANTED, KEY);
    listener.ended(REPORT, new CycleOutcome(CycleOutcome.Kind.FAILED, "status 500", true), GRANTED);

    var lines = Files.readAllLines(file());
    assertThat(lines).hasSize(2);
    var before = JsonMapper.shared().readTree(lines.get(0));
    var after = JsonMapper.shared().readTree(lines.get(1));
    assertThat(before.at("/time").asString()).isEqualTo("2026-11-25T18:00:00Z");
    assertThat(before.at("/format").asInt()).isEqualTo(1);
    assertThat(before.at("/message/version").asString()).isEqualTo("4.4.0");
    assertThat(before.at("/fields").asString()).isEqualTo("0123456789abcdef");
    assertThat(before.at("/optOuts/0").asString()).isEqualTo("KAFKA_TELEMETRY_OPTOUT");
    assertThat(before.has("outcome")).isFalse();
    assertThat(after.at("/outcome").asString()).isEqualTo("failed: status 500");
    assertThat(after.at("/delivery").asString()).isEqualTo("possibly left");
    assertThat(before.at("/id").asString()).isEqualTo(KEY.toString());
    assertThat(after.at("/id")).isEqualTo(before.at("/id"));
    assertThat(after.has("message")).isFalse();
  }

  @Test
  void a_message_that_is_not_sent_has_one_line() throws Exception {
    listener(file())
        .ended(
            REPORT,
            new CycleOutcome(CycleOutcome.Kind.OPTED_OUT),
            Decisions.of(Map.of("DO_NOT_TRACK", "1"), ""));

    assertThat(Files.readString(file()))
        .contains("\"message\":{\"version\":\"4.4.0\"},\"outcome\":\"not sent: opted out\"")
        .contains("\"delivery\":\"never left\"")
        .endsWith("\"before\":\"" + "0".repeat(64) + "\"}\n");
  }

  @Test
  void numbers_and_chains_lines_across_files() throws Exception {
    append(40, 2000);

    var files = new LedgerFiles(file());
    assertThat(files.oldestFirst()).hasSizeBetween(4, 10);
    var before = Entry.NO_PREVIOUS_HASH;
    var number = 0;
    for (var line : lines()) {
      assertThat(line.text()).startsWith("{\"n\":" + ++number + ",").endsWith(before + "\"}");
      before = line.hash();
    }
    assertThat(number).isEqualTo(40);
  }

  @Test
  void keeps_only_the_ten_newest_files() throws Exception {
    append(30, 1);
    assertThat(new LedgerFiles(file()).oldestFirst()).hasSize(10);
    assertThat(lines().get(0).number()).isEqualTo(21);
    assertThat(problem(1)).isEmpty();
  }

  @Test
  void detects_a_missing_beginning_unless_rotation_deleted_it() throws Exception {
    append(30, 1000);
    assertThat(problem(1000)).isEmpty();

    var oldest = new LedgerFiles(file()).oldestFirst().get(0);
    var lines = Files.readAllLines(oldest);
    writeLines(oldest, lines.subList(1, lines.size()));
    assertThat(problem(1000))
        .matches("line 1 of ledger.json.\\d has entry \\d+, but entry 1 is missing; rotation .*");
    Files.delete(oldest);
    assertThat(problem(1000))
        .matches("line 1 of ledger.json.\\d has entry \\d+, but entry 1 is missing; rotation .*");
  }

  @ParameterizedTest
  @ValueSource(strings = {"rw-rw-r--", "rw-------"})
  @DisabledOnOs(OS.WINDOWS)
  void the_lock_and_each_new_file_get_the_permissions_of_the_ledger(String mode) throws Exception {
    var permissions = PosixFilePermissions.fromString(mode);
    Files.setPosixFilePermissions(Files.createFile(file()), permissions);
    append(10, 1000);

    var files = new LedgerFiles(file());
    assertThat(files.oldestFirst()).hasSizeGreaterThan(1);
    assertThat(Files.getPosixFilePermissions(file())).isEqualTo(permissions);
    assertThat(Files.getPosixFilePermissions(files.lock())).isEqualTo(permissions);
  }

  @Test
  void gives_up_if_another_writer_keeps_the_lock() throws Exception {
    var lock = new LedgerFiles(file()).lock();
    try (var channel = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        var held = channel.lock()) {
      assertThat(held.isValid()).isTrue();
      assertThatIOException()
          .isThrownBy(() -> ledger(1000).append(entry()))
          .withMessage("another writer has locked the ledger");
    }
  }

  @Test
  void two_writers_of_one_jvm_wait_for_each_other() throws Exception {
    var writers = new ArrayList<CompletableFuture<Void>>();
    for (var writer = 0; writer < 4; writer++) {
      writers.add(CompletableFuture.runAsync(() -> append(10, new Ledger(file()))));
    }
    writers.forEach(CompletableFuture::join);
    assertThat(problem(FULL)).isEmpty();
    assertThat(lines()).hasSize(40);
  }

  @Test
  void a_reader_sees_a_whole_ledger_while_a_server_writes() throws Exception {
    append(1, FULL);
    var writing = CompletableFuture.runAsync(() -> append(300, FULL));
    while (!writing.isDone()) {
      assertThat(problem(FULL)).isEmpty();
    }
    writing.join();
  }

  @Test
  void two_writers_of_two_jvms_wait_for_each_other() throws Exception {
    var other = Writer.to(file()).redirectErrorStream(true).start();
    append(Writer.ENTRIES, new Ledger(file()));
    var output = new String(other.getInputStream().readAllBytes(), UTF_8);
    assertThat(other.waitFor()).as(output).isZero();
    assertThat(problem(FULL)).isEmpty();
    assertThat(lines()).hasSize(2 * Writer.ENTRIES);
  }

  /** Another process with the same ledger. */
  static final class Writer {
    static final int ENTRIES = 20;

    private Writer() {}

    public static void main(String[] args) {
      append(ENTRIES, new Ledger(Path.of(args[0])));
    }

    static ProcessBuilder to(Path ledger) {
      var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
      var classPath = System.getProperty("java.class.path");
      return new ProcessBuilder(java, "-cp", classPath, Writer.class.getName(), ledger.toString());
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 4, 6, 30, 150, 200})
  void continues_the_chain_after_a_truncated_line(int left) throws Exception {
    append(2, FULL);
    var whole = Files.readAllBytes(file());
    var first = Files.readAllLines(file()).get(0).length() + 1;
    Files.write(file(), Arrays.copyOf(whole, first + left));

    assertThat(problem(FULL)).isEmpty();
    append(2, FULL);
    assertThat(problem(FULL)).isEmpty();
    assertThat(proof(FULL).cutShort()).containsOnlyKeys(2L);
    assertThat(lines()).extracting("number").containsExactly(1L, 0L, 2L, 3L);

    var lines = Files.readAllLines(file());
    lines.set(1, lines.get(1) + " ");
    writeLines(file(), lines);
    assertThat(problem(FULL)).startsWith("line 2 ");
  }

  @Test
  void treats_zeros_after_a_power_loss_as_a_truncated_line() throws Exception {
    append(1, FULL);
    Files.write(file(), new byte[300], APPEND);
    append(1, FULL);
    assertThat(problem(FULL)).isEmpty();
    assertThat(proof(FULL).cutShort()).containsOnlyKeys(2L);
  }

  @Test
  void starts_a_ledger_after_a_truncated_first_line() throws Exception {
    Files.writeString(file(), "{\"n\":1,\"time\":\"2026-11-2");
    append(1, FULL);
    assertThat(problem(FULL)).isEmpty();
    assertThat(proof(FULL).cutShort()).containsOnlyKeys(1L);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"n\":1,\"name\":\"joe\"}\n",
        "{\"n\":1,\"time\":\"joe\"}\n",
        "\0\0\0\0\0\0\0\0",
        "{\"n\":1,\"time\":\"2026\n{\"n\":2,\"time\":\"2026\n",
      })
  void finds_no_entry_in_a_file_without_a_complete_one(String content) throws Exception {
    Files.writeString(file(), content);
    assertThat(proof(FULL).first()).isZero();
  }

  @Test
  void only_an_interrupted_last_line_may_be_truncated() throws Exception {
    append(4, FULL);
    var lines = Files.readAllLines(file());

    Files.writeString(file(), String.join("\r\n", lines) + "\r\n");
    assertThat(problem(FULL)).startsWith("line 1 has a Windows line end");

    writeLines(file(), lines.stream().map(line -> line.substring(0, 100)).toList());
    assertThat(problem(FULL)).isEqualTo("line 2 is not a line of a ledger");

    var oneCut = new ArrayList<>(lines);
    oneCut.set(2, lines.get(2).substring(0, 100));
    writeLines(file(), oneCut);
    assertThat(problem(FULL)).isEqualTo("line 3 is not a complete entry, and entry 3 is missing");
  }

  @Test
  void adds_a_missing_newline_to_the_last_line() throws Exception {
    append(1, FULL);
    Files.writeString(file(), Files.readString(file()).stripTrailing());
    append(1, FULL);
    assertThat(proof(FULL).cutShort()).isEmpty();
    assertThat(problem(FULL)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"INFO started\n", "{\"n\":5}", "{\"n\":5}\n", "{", "\n", "x"})
  void does_not_write_to_a_file_that_is_not_a_ledger(String content) throws Exception {
    Files.writeString(file(), content);
    assertLeftAlone();
    assertThat(file()).hasContent(content);
    assertThat(folder.toFile().list()).containsExactlyInAnyOrder("ledger.json", "ledger.json.lock");
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "/proc")
  void does_not_touch_a_file_that_the_host_has_open() throws Exception {
    try (var database = FileChannel.open(file(), CREATE_NEW, WRITE);
        var lock = database.lock()) {
      assertLeftAlone();
      assertThat(file()).isEmptyFile();
      assertThat(lock.isValid()).isTrue();
    }
  }

  @Test
  void writes_to_a_ledger_that_the_host_only_reads() throws Exception {
    append(1, FULL);
    try (var reader = Files.newBufferedReader(file())) {
      append(1, FULL);
      assertThat(reader.lines()).hasSize(2);
    }
  }

  @Test
  void does_not_write_to_a_rotating_log_that_is_empty_or_missing() throws Exception {
    var older = Files.writeString(folder.resolve("ledger.json.1"), "INFO started\n");
    assertLeftAlone();
    Files.createFile(file());
    assertLeftAlone();
    assertThat(file()).isEmptyFile();
    assertThat(older).hasContent("INFO started");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/dev/stdout", "/proc/self/fd/1", "host.log", "link"})
  @EnabledOnOs(value = OS.LINUX, disabledReason = "/proc")
  void does_not_write_to_the_hosts_empty_standard_output(String path) throws Exception {
    var log = Files.createFile(folder.resolve("host.log"));
    Files.createSymbolicLink(folder.resolve("link"), log);
    var host = Writer.to(folder.resolve(path)).redirectOutput(log.toFile()).start();
    assertThat(new String(host.getErrorStream().readAllBytes(), UTF_8))
        .contains("the file is not a ledger");
    assertThat(log).isEmptyFile();
    assertThat(folder.toFile().list()).containsExactlyInAnyOrder("host.log", "link");
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links")
  void keeps_all_files_next_to_the_target_of_a_link() throws Exception {
    var disk = Files.createDirectory(folder.resolve("disk"));
    Files.createFile(disk.resolve("kept.json"));
    Files.createSymbolicLink(file(), disk.resolve("kept.json"));
    append(3, 1);

    assertThat(file()).isSymbolicLink();
    assertThat(disk.toFile().list())
        .containsExactlyInAnyOrder("kept.json", "kept.json.1", "kept.json.2", "kept.json.lock");
    assertThat(lines()).hasSize(3);
  }

  @Test
  void never_deletes_a_foreign_file_to_make_room() throws Exception {
    append(1, 1);
    var older = Files.writeString(folder.resolve("ledger.json.9"), "INFO started\n");
    assertThatIOException().isThrownBy(() -> ledger(1).append(entry()));
    assertThat(older).hasContent("INFO started");
  }

  @Test
  void does_not_read_a_huge_file() throws Exception {
    try (var sparse = new RandomAccessFile(file().toFile(), "rw")) {
      sparse.setLength(300L * 1024 * 1024);
    }
    assertLeftAlone();
    assertThat(Files.size(file())).isEqualTo(300L * 1024 * 1024);
  }

  @Test
  @Timeout(value = Wait.TIMEOUT_SECONDS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "mkfifo")
  void does_not_wait_for_a_pipe_in_place_of_the_ledger() throws Exception {
    var lock = new LedgerFiles(file()).lock();
    for (var pipe : List.of(lock, file())) {
      assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
      assertThatIOException()
          .isThrownBy(() -> ledger(1000).append(entry()))
          .withMessage("is not a regular file");
      Files.delete(pipe);
    }
  }

  @Test
  void reports_an_unwritable_ledger_without_its_path() throws Exception {
    Files.createDirectory(file());
    assertNotRecorded(listener(file()), "the ledger is a folder");

    var nowhere = listener(folder.resolve("none/ledger.json"));
    assertThatExceptionOfType(NotRecorded.class)
        .isThrownBy(() -> nowhere.ended(REPORT, new CycleOutcome(CycleOutcome.Kind.SENT), GRANTED))
        .withMessage("the folder of the ledger does not exist");
  }

  /** A message lists each member of a cluster. */
  @Test
  void goes_on_after_a_message_of_any_length() throws Exception {
    for (var members : List.of(3_000, 30_000)) {
      var begun = "{\"gossip\":{" + "\"81e9ca2a-8acc-41ed-b9d0-65a652b36801\":1,".repeat(members);
      var message = begun.substring(0, begun.length() - 1) + "}}";
      ledger(FULL)
          .append(
              new Entry(NOW, UUID.randomUUID(), "kafka", message, Map.of(), SENT, null, List.of()));
      append(1, FULL);
    }
    assertThat(problem(FULL)).isEmpty();
    assertThat(proof(FULL).lines()).isEqualTo(4);
  }

  private void assertLeftAlone() {
    var listener = listener(file());
    assertNotRecorded(listener, "the file is not a ledger");
    listener.sending(REPORT, GRANTED, KEY);
    listener.ended(REPORT, new CycleOutcome(CycleOutcome.Kind.SENT), GRANTED);
  }

  private static void assertNotRecorded(LedgerRecorder listener, String why) {
    listener.sending(REPORT, GRANTED, KEY);
    assertThatExceptionOfType(NotRecorded.class)
        .isThrownBy(() -> listener.ended(REPORT, new CycleOutcome(CycleOutcome.Kind.SENT), GRANTED))
        .withMessage(why);
  }

  private void append(int entries, long full) {
    append(entries, ledger(full));
  }

  private static void append(int entries, Ledger ledger) {
    for (var i = 0; i < entries; i++) {
      assertThatNoException().isThrownBy(() -> ledger.append(entry()));
    }
  }

  private Ledger ledger(long full) {
    return new Ledger(new LedgerFiles(file(), full), Duration.ofMillis(50));
  }

  private LedgerProof proof(long full) throws IOException {
    var files = new LedgerFiles(file(), full);
    var proof = new LedgerProof(files.mayHaveLostOlder());
    files.read((line, name) -> proof.follow(line, name).isEmpty());
    return proof;
  }

  private List<LedgerLine> lines() throws IOException {
    var lines = new ArrayList<LedgerLine>();
    new LedgerFiles(file()).read((line, name) -> lines.add(line));
    return lines;
  }

  private String problem(long full) throws IOException {
    var files = new LedgerFiles(file(), full);
    var proof = new LedgerProof(files.mayHaveLostOlder());
    var faults = new ArrayList<String>();
    files.read((line, name) -> {
      proof.follow(line, name).ifPresent(fault -> faults.add(fault.toString()));
      return true;
    });
    return faults.isEmpty() ? "" : faults.get(0);
  }

  private Path file() {
    return folder.resolve("ledger.json");
  }

  private static LedgerRecorder listener(Path file) {
    return new LedgerRecorder(
        new Ledger(file), "kafka", LedgerTest::evidence, Clock.fixed(NOW, ZoneOffset.UTC));
  }

  private static Evidence evidence(Consent consent) {
    return new Evidence(
        consent.describe(),
        "0123456789abcdef",
        "",
        "",
        List.of(),
        List.of(),
        List.of("KAFKA_TELEMETRY_OPTOUT"));
  }

  private static Entry entry() {
    return new Entry(
        NOW,
        UUID.randomUUID(),
        "kafka",
        "{\"version\":\"4.4.0\"}",
        Map.of(),
        SENT,
        null,
        List.of());
  }

  /** A line of a ledger ends with a line feed on every system. */
  private static void writeLines(Path file, List<String> lines) throws IOException {
    Files.writeString(file, String.join("\n", lines) + "\n");
  }
}
