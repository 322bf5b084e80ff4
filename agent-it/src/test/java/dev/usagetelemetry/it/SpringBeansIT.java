package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.TestedVersions;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.process.ClientSources;
import dev.usagetelemetry.it.process.JavaCommand;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/** A profile reads the beans of a real Spring context. */
@Tag("full")
@Tag("any-jdk")
class SpringBeansIT {

  private static final String PROFILE =
      """
      { "id": "beans", "product": "Beans",
        "capture": { "spring": { "on": "entry of beans.Beans.serve(..)", "take": "argument 1", "means": "started" } },
        "message": { "beans": {
          "primary": { "number": "spring.getBean(class(beans.Beans$Part)).getSize()" },
          "alias": { "number": "spring.getBeanFactory().getBean('alias', class(beans.Beans$Part)).size" },
          "proxied": { "number": "spring.getBean('proxied').getSize()" },
          "parent": { "number": "spring.getBean(class(beans.Beans$OfParent)).size" },
          "parentByName": { "number": "spring.getBean('ofParent').size" },
          "provided": { "number": "spring.getBeanProvider(class(beans.Beans$OfParent)).getObject().size" },
          "pool": { "flag": "spring.getBean('pool') is java.util.concurrent.ThreadPoolExecutor" },
          "lazy": { "number": "spring.getBean('lazy').getSize()" },
          "lazyProxied": { "number": "spring.getBean('lazyProxied').getSize()" },
          "made": { "number": "spring.getBean(class(beans.Beans$Made)).part.size" },
          "madeProvided": { "number": "spring.getBeanProvider(class(beans.Beans$Made)).getObject().part.size" },
          "allMade": { "count": "spring.getBeansOfType(class(beans.Beans$Made))" },
          "allParts": { "count": "spring.getBeansOfType(class(beans.Beans$Part))" },
          "hasPrototype": { "flag": "spring.getBean('prototype') exists" },
          "orDefault": { "number": ["spring.getBean('prototype').getSize()", "9"] },
          "hasUndefined": { "flag": "spring.getBean('undefined') exists" },
          "hasUndefinedType": { "flag": "spring.getBean(class(java.util.Scanner)) exists" },
          "prototype": { "number": "spring.getBean('prototype').getSize()" } } } }
      """;

  private static final String LAZY_PROFILE =
      """
      { "id": "beans", "product": "Beans",
        "capture": { "spring": { "on": "entry of beans.LazyBeans.serve(..)", "take": "argument 1", "means": "started" } },
        "let": { "statistics": "spring.getBean(class(beans.LazyBeans$Statistics))" },
        "optOut": { "if": "statistics exists and not statistics.on", "setting": "quiet" },
        "dataDirectory": "spring.getBean('client')",
        "message": { "beans": {
          "part": { "number": "spring.getBean(class(beans.LazyBeans$Part)).size" },
          "jobs": { "count": "spring.getBeansWithAnnotation(class(beans.LazyBeans$Job))" },
          "provided": { "number": "spring.getBeanProvider(class(beans.LazyBeans$Part)).getObject().size" },
          "hasText": { "flag": "spring.getBean(class(java.lang.String)) exists" },
          "texts": { "count": "spring.getBeansOfType(class(java.lang.String))" } } } }
      """;

  private static final String HELD_BACK = "needs a bean that the application has not created";

  private static final String UNDEFINED = ",hasUndefined:false,hasUndefinedType:false";

  private static final String AT_THE_START =
      "primary:1,alias:1,proxied:2,parent:3,parentByName:3,provided:3,pool:true";

  @TempDir Path directory;

  static Stream<String> springBootVersions() throws IOException {
    return Stream.of("2.7.18", "3.5.7", TestedVersions.newest("spring-boot"));
  }

  @ParameterizedTest
  @MethodSource("springBootVersions")
  void a_bean_is_read_once_the_application_has_created_it(String version) throws Exception {
    try (var receiver = new Receiver();
        var server = command(version, "Beans", PROFILE, receiver).start()) {
      assertThat(beans(receiver.awaitAny())).isEqualTo(AT_THE_START + UNDEFINED);

      server.say("use the lazy beans");
      receiver.awaitNext("{beans: {made: 6}}");

      assertThat(beans(receiver.awaitNext(message -> true)))
          .isEqualTo(
              AT_THE_START + ",lazy:4,lazyProxied:5,made:6,madeProvided:6,allMade:1" + UNDEFINED);
      assertThat(server.out().lines()).containsOnly("created on main");
    }
  }

  @ParameterizedTest
  @MethodSource("springBootVersions")
  void no_search_creates_a_lazy_factory_bean_or_overlooks_it(String version) throws Exception {
    try (var receiver = new Receiver();
        var server = command(version, "LazyBeans", LAZY_PROFILE, receiver).start()) {
      server.say("statistics");
      var message = receiver.awaitAny();
      assertThat(beans(message)).isEqualTo("part:1");
      assertThat(message.path("environment").propertyNames())
          .contains("coreCount")
          .doesNotContain("totalDiskSpace");

      server.say("client");
      receiver.awaitNext("{beans: {part: 1, jobs: 1, provided: 1, hasText: true, texts: 1}}");
      assertThat(server.out().lines()).containsExactly("created on main");
    }
  }

  @Test
  void a_switch_in_a_lazy_bean_holds_back_the_messages_until_it_can_be_read() throws Exception {
    var version = TestedVersions.newest("spring-boot");
    try (var receiver = new Receiver();
        var server =
            command(version, "LazyBeans", LAZY_PROFILE, receiver).option("-Dquiet=true").start()) {
      server.awaitOnConsole("\"uptime\"");
      assertThat(server.console()).contains(HELD_BACK);

      server.say("statistics");
      server.awaitOnConsole("not sent, since you have opted out");
      assertThat(receiver.bodies()).isEmpty();
    }
  }

  private JavaCommand command(String version, String program, String profile, Receiver receiver)
      throws IOException {
    var spring =
        Artifacts.classPath(
            "spring-boot-core-" + version, "org.springframework.boot:spring-boot:" + version);
    var classes =
        ClientSources.compile(Built.jdk(), spring, "beans/" + program + ".java", directory);
    Files.writeString(directory.resolve("beans.json"), profile);
    return new JavaCommand(directory)
        .agent("profiles=beans.json,first-report=PT1S,interval=PT1S,endpoint=" + receiver.url())
        .main(classes + File.pathSeparator + spring, "beans." + program);
  }

  private static String beans(JsonNode message) {
    return message.path("beans").toString().replaceAll("[\"{}]", "");
  }
}
