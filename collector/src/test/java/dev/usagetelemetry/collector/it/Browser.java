package dev.usagetelemetry.collector.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Debian's Chromium in headless mode. Without it, a test fails and is not skipped, since it checks
 * a promise.
 */
final class Browser {

  private static final Pattern URL = Pattern.compile("\"url\":\"(https?://[^\"/]+)");

  private final Path folder;

  Browser(Path folder) {
    this.folder = folder;
  }

  /**
   * The result of a visit to a page.
   *
   * @param dom after the page's scripts have run
   * @param console lines that the page logged
   * @param hosts that received a request
   */
  record Visit(String dom, List<String> console, List<String> hosts) {}

  Visit visit(URI page) throws IOException, InterruptedException {
    var netLog = Files.createTempFile(folder, "net", ".json");
    var out = Files.createTempFile(folder, "dom", ".html");
    var err = Files.createTempFile(folder, "chromium", ".log");
    chromium(
        out,
        err,
        "--enable-logging=stderr",
        "--virtual-time-budget=10000",
        "--log-net-log=" + netLog,
        "--dump-dom",
        page.toString());
    var console = Files.readString(err).lines().filter(line -> line.contains(":CONSOLE")).toList();
    return new Visit(Files.readString(out, UTF_8), console, hosts(netLog));
  }

  /**
   * The host of each request by the page. The log has one event per line, and the browser's own
   * requests as well.
   */
  private static List<String> hosts(Path netLog) throws IOException {
    return Files.readString(netLog)
        .lines()
        .filter(event -> event.contains("\"initiator\":") && !isTheBrowsersOwn(event))
        .flatMap(event -> URL.matcher(event).results())
        .map(url -> url.group(1))
        .distinct()
        .toList();
  }

  /** A page's requests have an origin, except the first one, which loads the main frame. */
  private static boolean isTheBrowsersOwn(String event) {
    return event.contains("\"initiator\":\"not an origin\"")
        && event.contains("\"request_type\":\"other\"");
  }

  /** Saves a picture of the page as a PNG file. */
  void screenshot(URI page, int width, int height, boolean dark, Path to)
      throws IOException, InterruptedException {
    var log = Files.createTempFile(folder, "chromium", ".log");
    var options =
        new ArrayList<>(
            List.of(
                "--hide-scrollbars",
                "--virtual-time-budget=10000",
                "--window-size=" + width + "," + height,
                "--screenshot=" + to.toAbsolutePath()));
    if (dark) {
      options.add("--blink-settings=preferredColorScheme=0");
    }
    options.add(page.toString());
    chromium(log, log, options.toArray(String[]::new));
    assertThat(to).isNotEmptyFile();
  }

  /** Starts a browser that stays open, for keys to be pressed in. */
  Tab open() throws Exception {
    var log = Files.createTempFile(folder, "chromium", ".log");
    var process =
        start(
            log,
            log,
            "--remote-debugging-port=0",
            "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
            "about:blank");
    try {
      var file = folder.resolve("chromium").resolve("DevToolsActivePort");
      await()
          .atMost(Duration.ofMinutes(2))
          .until(() -> Files.exists(file) && Files.readAllLines(file).size() == 2);
      return new Tab(
          process, URI.create("ws://127.0.0.1:" + String.join("", Files.readAllLines(file))));
    } catch (Exception failure) {
      process.destroy();
      throw failure;
    }
  }

  private Process start(Path out, Path err, String... options) throws IOException {
    var command =
        new ArrayList<>(
            List.of(
                "chromium",
                "--headless",
                "--no-sandbox",
                "--disable-gpu",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--user-data-dir=" + folder.resolve("chromium")));
    command.addAll(List.of(options));
    return new ProcessBuilder(command)
        .redirectOutput(out.toFile())
        .redirectError(err.toFile())
        .start();
  }

  private void chromium(Path out, Path err, String... options)
      throws IOException, InterruptedException {
    var process = start(out, err, options);
    if (!process.waitFor(5, TimeUnit.MINUTES)) {
      process.destroyForcibly();
      throw new IOException("chromium did not end: " + Files.readString(err));
    }
  }
}
