package dev.usagetelemetry.it.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.usagetelemetry.it.artifact.TestedVersions;
import dev.usagetelemetry.it.endpoint.QuickSettings;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/**
 * Draws ways in which an operator says no in a framework's configuration, and tries each on the
 * real framework. Each shop also has a control, which has to send. {@code -Dit.seed=NUMBER} draws
 * others.
 *
 * <p>The trials run side by side, since some wait a minute for a framework that is never seen to
 * start. Only two shops start at a time.
 */
public final class OptOutTrials {

  private static final List<String> OLD_SPRING_BOOT =
      List.of("1.5.22.RELEASE", "2.3.12.RELEASE", "2.7.18", "3.5.9");

  private static final String IN_CONFIGURATION = "(\\S+) in the application's configuration";
  private static final String IN_ARGUMENTS = "the program's argument (\\S+)";

  private final long seed = Long.getLong("it.seed", 1);
  private final Random random = new Random(seed);
  private final ExecutorService builds = Executors.newSingleThreadExecutor();
  private final ExecutorService trials = Executors.newFixedThreadPool(14);
  private final Semaphore starting = new Semaphore(2);
  private final Path directory;

  /** Its shops run below this folder. */
  public OptOutTrials(Path directory) {
    this.directory = directory;
  }

  /** Each generation of Spring Boot, and the newest Quarkus and Micronaut, in one shape each. */
  public Stream<DynamicTest> quick() throws IOException {
    var shapes = new ArrayList<>(List.of(Shape.values()));
    Collections.shuffle(shapes, random);
    var shops = new ArrayList<Shop>();
    for (var version : springBootVersions()) {
      shops.add(new SpringBootShop(version, shapes.get(shops.size() % shapes.size())));
    }
    shops.add(new MicronautShop(TestedVersions.newest("micronaut"), shapes.get(0)));
    shops.add(new QuarkusShop(TestedVersions.newest("quarkus"), Shape.WORKER));
    return tests(shops, 2);
  }

  /** Each of these, and the oldest Quarkus and Micronaut, in each shape. */
  public Stream<DynamicTest> all(int noesOfEach) throws IOException {
    var shops = new ArrayList<Shop>();
    for (var shape : Shape.values()) {
      for (var version : springBootVersions()) {
        shops.add(new SpringBootShop(version, shape));
      }
      for (var version : oldestAndNewest("micronaut")) {
        shops.add(new MicronautShop(version, shape));
      }
      for (var version : shape == Shape.DEPLOYED ? List.<String>of() : oldestAndNewest("quarkus")) {
        shops.add(new QuarkusShop(version, shape));
      }
    }
    return tests(shops, noesOfEach);
  }

  private static List<String> springBootVersions() throws IOException {
    return Stream.concat(OLD_SPRING_BOOT.stream(), Stream.of(TestedVersions.newest("spring-boot")))
        .toList();
  }

  private static List<String> oldestAndNewest(String id) throws IOException {
    return List.of(TestedVersions.oldest(id), TestedVersions.newest(id));
  }

  private Stream<DynamicTest> tests(List<Shop> shops, int noesOfEach) throws IOException {
    var tests = new ArrayList<DynamicTest>();
    for (var shop : shops) {
      var folder = Files.createTempDirectory(directory, "build");
      var built =
          builds.submit(() -> {
            shop.build(folder);
            return shop;
          });
      var sources = new ArrayList<>(shop.sources());
      Collections.shuffle(sources, random);
      var control = new Setup();
      for (var source : sources.subList(0, Math.min(noesOfEach, sources.size()))) {
        var no = Setting.draw(random, shop.framework(), source);
        var setup = new Setup();
        source.write(no, setup);
        source.write(no.harmless(), control);
        tests.add(test(shop + ": " + no + " in " + source, () -> assertObeys(built, setup, no)));
      }
      control.line("application-other.properties", "usage.telemetry.optout=true");
      control.line("application.properties", "%other.usage.telemetry.optout=true");
      tests.add(test(shop + ": sends without them", () -> assertSends(built, control)));
    }
    builds.shutdown();
    trials.shutdown();
    return tests.stream();
  }

  private DynamicTest test(String name, Callable<?> trial) {
    var result = trials.submit(trial);
    return dynamicTest(
        name,
        () ->
            assertThat(result)
                .as("%s, with the seed %s", name, seed)
                .succeedsWithin(Duration.ofHours(1)));
  }

  private Void assertObeys(Future<Shop> shop, Setup setup, Setting no) throws Exception {
    try (var receiver = new Receiver();
        var process = start(shop.get(), setup, receiver)) {
      awaitMessage(process, receiver);
      assertThat(receiver.bodies()).isEmpty();
      var console = process.console();
      assertThat(console).contains("Usage telemetry, not sent, since you have opted out");
      var source = setup.arguments.isEmpty() ? IN_CONFIGURATION : IN_ARGUMENTS;
      var confirmed =
          Pattern.compile("You have opted out by setting " + source + ": nothing is sent");
      assertThat(confirmed.matcher(console).results().map(found -> letters(found.group(1))))
          .as(console)
          .containsOnly(letters(no.name()));
    }
    return null;
  }

  private Void assertSends(Future<Shop> shop, Setup setup) throws Exception {
    try (var receiver = new Receiver();
        var process = start(shop.get(), setup, receiver)) {
      awaitMessage(process, receiver);
      assertThat(receiver.bodies()).as(process.console()).isNotEmpty();
    }
    return null;
  }

  /** A later message is logged only when the one before has been sent or kept. */
  private static void awaitMessage(JavaProcess process, Receiver receiver) {
    Wait.until(
        "a message",
        () ->
            !receiver.bodies().isEmpty()
                || process.console().split("Usage telemetry, not sent", -1).length > 3);
  }

  private JavaProcess start(Shop shop, Setup setup, Receiver receiver) throws Exception {
    starting.acquire();
    try {
      var own = Files.createTempDirectory(directory, "shop");
      var process = shop.withAgent(setup, own, QuickSettings.reportingTo(receiver)).start();
      process.awaitOnConsole(Shop.OPEN);
      return process;
    } finally {
      starting.release();
    }
  }

  /** Frameworks change the signs between words. */
  private static String letters(String name) {
    return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z]", "");
  }
}
