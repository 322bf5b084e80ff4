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
          "prototype": { "number": "spring.getBean('prototype').getSize()" } } } }
      """;

  private static final String AT_THE_START =
      "primary:1,alias:1,proxied:2,parent:3,parentByName:3,provided:3,pool:true";

  @TempDir Path directory;

  static Stream<String> springBootVersions() throws IOException {
    return Stream.of("2.7.18", "3.5.7", TestedVersions.newest("spring-boot"));
  }

  @ParameterizedTest
  @MethodSource("springBootVersions")
  void a_bean_is_read_once_the_application_has_created_it(String version) throws Exception {
    var spring =
        Artifacts.classPath(
            "spring-boot-core-" + version, "org.springframework.boot:spring-boot:" + version);
    var classes = ClientSources.compile(Built.jdk(), spring, "beans/Beans.java", directory);
    Files.writeString(directory.resolve("beans.json"), PROFILE);
    try (var receiver = new Receiver();
        var server =
            new JavaCommand(directory)
                .agent(
                    "profiles=beans.json,first-report=PT1S,interval=PT1S,endpoint="
                        + receiver.url())
                .main(classes + File.pathSeparator + spring, "beans.Beans")
                .start()) {
      assertThat(beans(receiver.awaitAny())).isEqualTo(AT_THE_START);

      server.say("use the lazy beans");
      receiver.awaitNext("{beans: {made: 6}}");

      assertThat(beans(receiver.awaitNext(message -> true)))
          .isEqualTo(AT_THE_START + ",lazy:4,lazyProxied:5,made:6,madeProvided:6,allMade:1");
      assertThat(server.out().lines()).containsOnly("created on main");
    }
  }

  private static String beans(JsonNode message) {
    return message.path("beans").toString().replaceAll("[\"{}]", "");
  }
}
