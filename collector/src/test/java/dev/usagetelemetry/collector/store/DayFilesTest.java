package dev.usagetelemetry.collector.store;

import static dev.usagetelemetry.collector.BuiltInProducts.BUILT_IN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usagetelemetry.collector.folder.DataFolder;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests storing days that another process reads. */
class DayFilesTest {

  private static final LocalDate DAY = LocalDate.of(2026, 11, 27);

  /** Another process: locks a file until its input ends. */
  public static void main(String[] file) throws IOException {
    try (var channel = FileChannel.open(Path.of(file[0]), StandardOpenOption.WRITE);
        var lock = channel.lock()) {
      System.out.write(lock.isValid() ? 1 : 0);
      System.out.flush();
      System.in.read();
    }
  }

  @Test
  void messagesForADayThatIsBeingReadAreStoredLater(@TempDir Path folder) throws Exception {
    var data = DataFolder.in(folder);
    var messages = List.of(new StoredMessage("kafka", new UUID(0, 1), "{}"));
    try (var store = DayFiles.withoutExpiry(data, BUILT_IN)) {
      store.store(DAY, messages);
      store.begin(DAY);
      var reader =
          new ProcessBuilder(
                  Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                  "-cp",
                  System.getProperty("java.class.path"),
                  DayFilesTest.class.getName(),
                  data.openDay(DAY).toString())
              .start();
      assertThat(reader.getInputStream().read()).isEqualTo(1);
      assertThatThrownBy(() -> store.store(DAY, messages)).isInstanceOf(NotStored.class);
      reader.getOutputStream().close();
      reader.waitFor();
      store.store(DAY, messages);
    }
  }
}
