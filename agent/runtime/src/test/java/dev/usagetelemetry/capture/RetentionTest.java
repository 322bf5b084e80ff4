package dev.usagetelemetry.capture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.CopyingLoader;
import dev.usagetelemetry.expression.OneServer;
import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.model.Profile;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Which captured objects survive a garbage collection when the program has dropped them. */
class RetentionTest {

  private static final Profile PROFILE =
      OneServer.profile(
          """
          "capture": {
            "server": { "on": "exit of a.B.start()", "means": "started" },
            "config": { "on": "exit of a.B.configure(..)", "take": "argument 1" },
            "oldest": { "on": "exit of a.B.boot()", "keep": "first", "means": "started" }
          }
          """);

  private final CapturedObjects captured = new CapturedObjects();
  private final List<Class<?>> loaded = new ArrayList<>();
  private final Retention retention = new Retention(() -> loaded.toArray(new Class<?>[0]));

  /** A class that an application can have a copy of. */
  public static final class Part {}

  @Test
  void keeps_the_server_and_its_configuration_until_the_stop() {
    var config = capture("config", new Part());
    var server = capture("server", new Part());
    assertThat(survives(server)).isTrue();
    assertThat(survives(config)).isTrue();

    captured.run().stop(null);

    assertThat(survives(server)).isFalse();
    assertThat(survives(config)).isFalse();
  }

  @Test
  void keeps_nothing_between_a_stop_and_the_next_start() {
    capture("server", new Part());
    captured.run().stop(null);
    assertThat(survives(capture("config", new Part()))).isFalse();
    assertThat(survives(capture("server", new Part()))).isTrue();
  }

  @Test
  void keeps_only_the_latest_object_of_a_capture() {
    var first = capture("config", new Part());
    var second = capture("config", new Part());
    assertThat(survives(first)).isFalse();
    assertThat(survives(second)).isTrue();
  }

  @Test
  void keeps_the_server_that_takes_over_and_releases_the_one_that_has_stopped() {
    var first = capture("oldest", new Part());
    var second = takeOverFrom(first);
    assertThat(survives(first)).isFalse();
    assertThat(survives(second)).isTrue();
  }

  private WeakReference<Object> takeOverFrom(WeakReference<Object> running) {
    var next = new Part();
    capture("oldest", next);
    captured.run().stop(running.get());
    return new WeakReference<>(next);
  }

  @Test
  void keeps_a_server_as_long_as_its_own_class_loader_lives() throws Exception {
    var application = new Class<?>[] {applicationClass()};
    var loader = new WeakReference<Object>(application[0].getClassLoader());
    var server = capture("server", application[0], application[0].getConstructor().newInstance());
    assertThat(survives(server)).isTrue();

    application[0] = null;

    assertThat(survives(loader)).isFalse();
  }

  @Test
  void lets_an_application_go_whose_subclass_of_a_shared_server_was_started() throws Exception {
    var server = capture("server", applicationClass().getConstructor().newInstance());
    assertThat(survives(server)).isFalse();
  }

  @Test
  void does_not_keep_a_shared_server_that_an_application_has_started() throws Exception {
    var thread = Thread.currentThread();
    var before = thread.getContextClassLoader();
    thread.setContextClassLoader(applicationClass().getClassLoader());
    var server = capture("server", List.of(thread.getContextClassLoader()));
    thread.setContextClassLoader(before);
    assertThat(survives(server)).isFalse();
  }

  /** An application's code, which runs what it is given. */
  public static final class Starter implements Consumer<Runnable> {
    @Override
    public void accept(Runnable start) {
      start.run();
    }
  }

  @Test
  void recognizes_an_application_by_its_code_if_the_host_sets_no_context_class_loader()
      throws Exception {
    var starter = new CopyingLoader(RetentionTest.class.getClassLoader()).copy(Starter.class);
    loaded.add(starter);
    var servers = new ArrayList<WeakReference<Object>>();
    Runnable start = () -> servers.add(capture("server", new Part()));

    starter
        .getMethod("accept", Runnable.class)
        .invoke(starter.getConstructor().newInstance(), start);
    assertThat(survives(servers.get(0))).isFalse();

    start.run();
    assertThat(survives(servers.get(1))).isTrue();
  }

  @Test
  void keeps_only_the_server_once_the_jvm_has_an_application() throws Exception {
    var server = capture("server", new Part());
    var earlier = capture("config", new Part());
    assertThat(survives(earlier)).isTrue();
    retention.noteClassLoader(applicationClass().getClassLoader());
    assertThat(survives(earlier)).isFalse();
    assertThat(survives(capture("config", new Part()))).isFalse();
    assertThat(survives(server)).isTrue();
  }

  @Test
  void keeps_the_configuration_of_a_server_whose_launcher_has_its_own_loader() throws Exception {
    var launched = applicationClass();
    var config = capture("config", launched, new Part());
    retention.noteClassLoader(launched.getClassLoader());
    assertThat(survives(config)).isTrue();
    assertThat(launched.getClassLoader()).isNotNull();
  }

  private static Class<?> applicationClass() throws Exception {
    return new CopyingLoader(RetentionTest.class.getClassLoader()).copy(Part.class);
  }

  private WeakReference<Object> capture(String slot, Object object) {
    return capture(slot, RetentionTest.class, object);
  }

  private WeakReference<Object> capture(String slot, Class<?> woven, Object object) {
    var hook =
        PROFILE.hooks().stream().filter(it -> it.slot().equals(slot)).findAny().orElseThrow();
    captured.keep(hook, woven, object);
    retention.keep(captured, hook, woven, object);
    if (hook.meaning() == Hook.Meaning.STARTED) {
      captured.run().start(System.nanoTime(), System.nanoTime());
    }
    return new WeakReference<>(object);
  }

  private static boolean survives(WeakReference<Object> reference) {
    for (var collections = 0; collections < 3 && reference.get() != null; collections++) {
      System.gc();
    }
    return reference.get() != null;
  }
}
