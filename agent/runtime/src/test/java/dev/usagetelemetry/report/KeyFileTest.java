package dev.usagetelemetry.report;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usagetelemetry.file.UnusableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeyFileTest {

  private static final String NAME = "shop-telemetry-key.txt";
  private static final String KEY = "7c1e09b4d3a54f6e9b20c8d51f47a3e6";

  @TempDir Path folder;

  /** Never change the released file. The pseudonym was computed with Python's module hmac. */
  @Test
  void a_released_file_gives_the_same_pseudonym_in_every_release() throws IOException {
    Files.writeString(folder.resolve(NAME), released());
    var clock = Clock.fixed(Instant.parse("2027-01-05T12:00:00Z"), ZoneOffset.UTC);

    var pseudonyms = new Pseudonyms(readOrMake().text().getBytes(UTF_8), "", clock);

    assertThat(pseudonyms.forId("server")).hasToString("13cda6f1-66ac-89e7-a708-2c17386db695");
  }

  @Test
  void a_file_that_an_editor_has_saved_gives_the_same_key() throws IOException {
    var text = released();
    for (var saved :
        List.of(
            text.replace("\n", "\r\n").getBytes(UTF_8),
            ("\uFEFF" + text.strip()).getBytes(UTF_8),
            text.getBytes(UTF_16),
            text.replace("key=" + KEY, " key = " + KEY.toUpperCase(Locale.ROOT) + " ")
                .getBytes(UTF_8))) {
      Files.write(folder.resolve(NAME), saved);
      assertThat(readOrMake()).isEqualTo(new KeyFile.Key(KEY, false));
    }
  }

  @Test
  void the_file_is_made_once_and_says_what_it_is() throws IOException {
    var made = readOrMake();

    assertThat(made.isNew()).isTrue();
    assertThat(readOrMake()).isEqualTo(new KeyFile.Key(made.text(), false));
    assertThat(folder.toFile().list()).containsExactly(NAME);
    assertThat(folder.resolve(NAME)).content().isEqualTo(released().replace(KEY, made.text()));
  }

  /** Repeated, since the servers overlap badly in only some of the runs. */
  @RepeatedTest(20)
  void servers_that_start_together_get_one_key() throws Exception {
    var servers = 8;
    var together = new CyclicBarrier(servers);
    Callable<KeyFile.Key> start =
        () -> {
          together.await();
          return readOrMake();
        };
    var threads = Executors.newFixedThreadPool(servers);
    var keys = new ArrayList<KeyFile.Key>();
    for (var key : threads.invokeAll(Collections.nCopies(servers, start))) {
      keys.add(key.get());
    }
    threads.shutdown();

    assertThat(keys).map(KeyFile.Key::text).containsOnly(readOrMake().text());
    assertThat(keys).filteredOn(KeyFile.Key::isNew).hasSize(1);
    assertThat(folder.toFile().list()).containsExactly(NAME);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "notes", "key=7c1e09b4d3", "key=deadbeefdeadbeefdeadbeefdeadbeef"})
  void a_file_without_a_key_is_left_as_it_is(String text) throws IOException {
    Files.writeString(folder.resolve(NAME), text);

    assertThatThrownBy(this::readOrMake).hasMessageStartingWith("holds no key");
    assertThat(folder.resolve(NAME)).hasContent(text);
  }

  @Test
  void no_folder_is_created_or_named() {
    assertThatThrownBy(() -> KeyFile.readOrMake(folder.resolve("missing").toString(), NAME))
        .hasMessage("cannot be made, because its folder does not exist");
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void the_group_can_read_a_new_file_if_it_can_read_the_data_beside_it() throws IOException {
    var expected = Files.getPosixFilePermissions(Files.createFile(folder.resolve("orders.db")));
    expected.retainAll(PosixFilePermissions.fromString("rw-r-----"));

    readOrMake();

    assertThat(Files.getPosixFilePermissions(folder.resolve(NAME))).isEqualTo(expected);
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void an_existing_file_keeps_its_permissions() throws IOException {
    var ownerOnly = PosixFilePermissions.fromString("rw-------");
    Files.setPosixFilePermissions(Files.writeString(folder.resolve(NAME), released()), ownerOnly);

    readOrMake();

    assertThat(Files.getPosixFilePermissions(folder.resolve(NAME))).isEqualTo(ownerOnly);
  }

  @Test
  void no_file_is_made_in_the_root_folder_by_any_of_its_names() {
    var root = folder.getRoot();
    // No draft can have a longer name, so even a broken guard writes nothing into the real root.
    var name = "k".repeat(250);
    for (var path : List.of(root.toString(), root + ".", root + "..")) {
      assertThatThrownBy(() -> KeyFile.readOrMake(path, name)).hasMessageContaining("root folder");
    }
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void nothing_is_written_through_a_link() throws IOException {
    Files.createSymbolicLink(folder.resolve(NAME), folder.resolve("target"));

    assertThatThrownBy(this::readOrMake).isInstanceOf(UnusableFile.class);
    assertThat(folder.toFile().list()).containsExactly(NAME);
    assertThat(folder.resolve(NAME)).isSymbolicLink();
  }

  private KeyFile.Key readOrMake() throws UnusableFile {
    return KeyFile.readOrMake(folder.toString(), NAME);
  }

  private static String released() throws IOException {
    try (var in = KeyFileTest.class.getResourceAsStream("/released/" + NAME)) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }
}
