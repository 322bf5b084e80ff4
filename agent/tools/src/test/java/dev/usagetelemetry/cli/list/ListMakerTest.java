package dev.usagetelemetry.cli.list;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.cli.CommandRun;
import dev.usagetelemetry.cli.NamedProfile;
import dev.usagetelemetry.model.Deprecation;
import dev.usagetelemetry.model.Field;
import dev.usagetelemetry.model.FieldKind;
import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.model.Profile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Lists that are made from the class files of a small server. */
class ListMakerTest {

  private static final String SERVER =
      """
      package shop;
      interface Command {}
      abstract class Base implements Command {}
      class Start extends Base { class Again extends Start {} }
      @Deprecated class Pause implements Command {}
      class OTHER implements Command {}
      class AClassWhoseNameIsLongerThanAnyTokenMayBeOnThePage implements Command {}
      @interface Mapping {}
      @Mapping @interface Get {}
      interface Api<T> { @Get void find(T id); @Get void generated(); }
      class Orders implements Api<String> {
        public void find(String id) {}
        public native void generated();
        @Get public void list() {}
        @Deprecated @Get public void print() {}
        @Get public void print(int copies) {}
        @Deprecated Orders(int size) {}
        Orders() {}
      }
      class Logged extends Orders { public void list() { super.list(); } }
      class Cached extends Orders { public void list() {} }
      public class Server {
        @interface Timed {}
        @interface Untimed {}
        @Timed void flush() {}
        @Untimed void idle() {}
        Command anonymous = new Command() {};
        void boot() {}
        static void maybe(java.util.Optional<Command> command) {}
        void run(Command command, long size, double share) {}
      }
      """;

  private static final String BY_CLASS =
      "\"on\": \"entry of shop.Server.run(..)\", \"take\": \"argument 1.class\"";

  @TempDir static Path directory;

  private static Path classes;

  @BeforeAll
  static void compileTheServer() throws IOException {
    classes = compile("classes", SERVER);
  }

  @Test
  void lists_the_named_classes_that_an_object_can_have_and_calls_the_rest_other()
      throws IOException {
    var tally =
        field(read(BY_CLASS, "\"tally\": \"uses\", \"of\": \"subtypes of shop.Command in shop\""));
    var vocabulary = ((FieldKind.Tally) tally.kind()).vocabulary();
    assertThat(vocabulary.tokens())
        .hasSize(5)
        .containsEntry("shop.Start", "Start")
        .containsEntry("shop.Start$Again", "StartAgain")
        .hasEntrySatisfying("shop.OTHER", token -> assertThat(token).matches("OTHER[0-9a-f]{6}"));
    assertThat(vocabulary.all())
        .anyMatch(token -> token.startsWith("AClass") && token.length() == 40);
    assertThat(vocabulary.otherwise()).isEqualTo("Other");
    assertThat(tally.deprecations()).map(Deprecation::token).containsExactly("Pause");
  }

  @Test
  void hooks_each_place_at_which_a_call_of_an_annotated_method_arrives_once() throws IOException {
    var named =
        read("\"on\": \"entry of methods with @shop.Mapping in shop\"", "\"tally\": \"uses\"");
    assertThat(named.profile().hooks())
        .filteredOn(Hook::counts)
        .map(
            hook -> hook.className() + "." + hook.method() + hook.parameters() + " " + hook.label())
        .containsExactlyInAnyOrder(
            "shop.Orders.find(Ljava/lang/String;) ApiFind",
            "shop.Orders.list() OrdersList",
            "shop.Cached.list() OrdersList",
            "shop.Orders.print() OrdersPrint",
            "shop.Orders.print(I) OrdersPrint");
    assertThat(field(named).deprecations()).as("one overload is not deprecated").isEmpty();
    assertThat(named.notes())
        .containsExactly(
            "the list has no entry of shop.Api.generated(): no class has a body for it");
  }

  @ParameterizedTest
  @CsvSource({"Timed", "Server.Timed", "shop.Server.Timed", "shop.Server$Timed"})
  void finds_a_nested_annotation_by_each_name_that_it_has(String name) throws IOException {
    var named =
        read("\"on\": \"entry of methods with @" + name + " in shop\"", "\"tally\": \"uses\"");
    assertThat(named.profile().hooks())
        .filteredOn(Hook::counts)
        .map(Hook::label)
        .containsExactly("ServerFlush");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          class Guard extends Plain { public void save() { if (hashCode() > 0) super.save(); } }  | may pass a call on
          class Later extends Plain { public void save() { Runnable r = () -> super.save(); } }   | may pass a call on
          class Decorator implements Store { Store inner; public void save() { inner.save(); } }  | may pass a call on
          class Support { public void save() {} } class Disk extends Support implements Store {}  | inherits it
          class Memory { Store store = () -> {}; }                                                | a lambda implements it
          """)
  void leaves_out_a_method_whose_calls_would_count_twice_or_never(String code, String why)
      throws IOException {
    var store =
        "interface Store { @Get void save(); } class Plain implements Store { public void save() {} }";
    var profile =
        profile(
            "\"on\": \"entry of methods with @Deprecated, @Get in shop\"", "\"tally\": \"uses\"");
    var folder = compile("store" + code.hashCode(), SERVER + store + code);
    var named = NamedProfile.of(profile.toString(), List.of(List.of(folder)));
    assertThat(named.notes())
        .anyMatch(note -> note.contains("shop.Store.save()") && note.contains(why));
    assertThat(named.profile().hooks())
        .map(Hook::label)
        .contains("NewOrders", "OrdersList")
        .doesNotContain("StoreSave");
  }

  @ParameterizedTest
  @CsvSource({"argument 1.class, is not a java.util.Optional", "this.class, is static"})
  void check_fails_if_every_call_would_be_other(String take, String why) throws IOException {
    var profile =
        profile(
            "\"on\": \"entry of shop.Server.maybe(..)\", \"take\": \"" + take + "\"",
            "\"tally\": \"uses\", \"of\": \"subtypes of shop.Command\"");
    assertThat(CommandRun.of("check", profile, "--classpath", classes).out())
        .contains("error", why);
  }

  @Test
  void marks_what_counts_deprecated_methods_by_itself() throws IOException {
    var on = "\"on\": \"entry of methods with @Deprecated in shop\"";
    assertThat(field(read(on, "\"tally\": \"uses\"")).deprecations())
        .map(Deprecation::token)
        .containsExactlyInAnyOrder("NewOrders", "OrdersPrint");
    assertThat(field(read(on, "\"count\": \"uses\"")).deprecations())
        .map(Deprecation::token)
        .containsExactly("");
    var own = "\"tally\": \"uses\", \"deprecated\": { \"NewOrders\": { \"removal\": \"5.0\" } }";
    assertThat(field(read(on, own)).deprecations())
        .map(Deprecation::removal)
        .containsExactly("5.0", "");
  }

  @Test
  void a_rename_shows_in_the_difference_to_the_last_release() throws IOException {
    var profile = profile(BY_CLASS, "\"tally\": \"uses\", \"of\": \"subtypes of shop.Command\"");
    var many = SERVER + commands(20);
    var before = NamedProfile.of(profile.toString(), List.of(List.of(compile("before", many))));
    var old = Files.writeString(directory.resolve("old.json"), before.text());
    var renamed = compile("renamed", many.replace("Pause", "Suspend"));
    assertThat(CommandRun.of("dictionary", profile, "--classpath", renamed, "--diff", old).out())
        .contains("- changed: uses (new: Suspend; gone: Pause)");
  }

  @Test
  void refuses_a_list_that_is_too_long() throws IOException {
    var profile = profile(BY_CLASS, "\"tally\": \"uses\", \"of\": \"subtypes of shop.Command\"");
    var run =
        CommandRun.of("check", profile, "--classpath", compile("many", SERVER + commands(996)));
    assertThat(run.exit()).isEqualTo(1);
    assertThat(run.err()).contains("a list has at most 1000 entries, not 1001");
  }

  @Test
  void says_that_a_list_needs_the_class_path() throws IOException {
    var profile = profile(BY_CLASS, "\"tally\": \"uses\", \"of\": \"subtypes of shop.Command\"");
    assertThat(CommandRun.of("dictionary", profile).err()).contains("give --classpath");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "take": "argument 1"       | "tally": "uses", "of": ["Start"]                    | add .class
          "take": "argument 1"       | "tally": "uses", "of": "subtypes of shop.Command"   | a counter that takes a class
          "take": "argument 1.class" | "tally": "uses", "of": ["Start"]                    | did you mean shop.Start?
          "take": "argument 1.class" | "tally": "uses", "of": { "shop.Server": "Server" }  | is not a
          "take": "argument 1.class" | "tally": "uses", "of": "subtypes of shop.Comand"    | did you mean shop.Command?
          "take": "argument 1.class" | "tally": "uses", "of": "subtypes of shop.Command in mall" | nothing for this list
          "take": "argument 1"       | "tally": "simpleName(uses)", "of": ["Start"]        | argument 1.class
          "add": "argument 3"        | "count": "uses"                                     | no long or int there to add
          "add": "argument 2"        | "tally": "uses", "of": ["Start"]                    | read it as a count
          """)
  void check_fails_where_a_count_would_be_wrong_and_says_what_to_write(
      String capture, String field, String advice) throws IOException {
    var profile = profile("\"on\": \"entry of shop.Server.run(..)\", " + capture, field);
    var run = CommandRun.of("check", profile, "--classpath", classes);
    assertThat(run.out() + run.err()).contains(advice);
    assertThat(run.exit()).isEqualTo(1);
  }

  private static String commands(int number) {
    return IntStream.range(0, number)
        .mapToObj("class Command%s implements Command {}%n"::formatted)
        .collect(Collectors.joining());
  }

  private static Field field(NamedProfile named) {
    Profile.Entry uses = Objects.requireNonNull(named.profile().message().get("uses"));
    return (Field) uses;
  }

  private static NamedProfile read(String capture, String field) throws IOException {
    return NamedProfile.of(profile(capture, field).toString(), List.of(List.of(classes)));
  }

  private static Path profile(String capture, String field) throws IOException {
    return Files.writeString(
        directory.resolve("shop.json"),
        """
        { "id": "shop", "product": "Shop",
          "capture": {
            "server": { "on": "exit of shop.Server.boot()", "means": "started" },
            "uses": { %s, "keep": "count" } },
          "message": { "uses": { %s } } }
        """
            .formatted(capture, field));
  }

  private static Path compile(String name, String code) throws IOException {
    var source = Files.writeString(directory.resolve("Server.java"), code);
    var folder = directory.resolve(name);
    var compiler = ToolProvider.getSystemJavaCompiler();
    assertThat(
            compiler.run(
                null, null, null, "-proc:none", "-d", folder.toString(), source.toString()))
        .isZero();
    return folder;
  }
}
