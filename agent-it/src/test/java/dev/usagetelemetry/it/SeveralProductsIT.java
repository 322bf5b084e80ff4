package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.process.AgentTool;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands of a vendor know which products a branded jar reports. */
class SeveralProductsIT {

  @TempDir Path directory;

  @Test
  void a_release_may_add_a_product_but_must_share_one_with_the_last() throws IOException {
    var agent = AgentTool.in(directory);
    agent.succeed("brand old.jar --profile tomcat --release 1.0");
    agent.succeed("brand new.jar --profile tomcat --profile kafka --release 2.0 --since old.jar");

    assertThat(branded("new.jar").succeed("dictionary tomcat --to out --diff old.jar"))
        .contains("No changes", "- added: cluster.nodeId");
    assertThat(directory.resolve("out/kafka/review.md")).content().contains("Apache Kafka");
    assertThat(directory.resolve("out/schema/kafka.json")).content().doesNotContain("\"earlier\"");
    assertThat(agent.run("brand", "other.jar", "--profile=kafka", "--since=old.jar").err())
        .contains("cannot list the fields of kafka");
    assertThat(
            branded("old.jar")
                .run("dictionary", "tomcat", "--to=out", "--diff=new.jar", "--fail-on=removed")
                .err())
        .contains("the profile kafka was removed");
  }

  @Test
  void the_log_of_a_jvm_does_not_get_into_the_history() throws IOException {
    var agent = AgentTool.in(directory);
    agent.succeed("brand old.jar --profile tomcat --release 1.0");
    agent.succeed("brand quiet.jar --profile tomcat --since old.jar");

    agent
        .command("brand", "noisy.jar", "--profile=tomcat", "--since=old.jar")
        .variable("_JAVA_OPTIONS", "-Xlog:gc -XX:+PrintCommandLineFlags")
        .succeed();

    assertThat(directory.resolve("noisy.jar"))
        .hasSameBinaryContentAs(directory.resolve("quiet.jar"));
  }

  @Test
  void a_jar_describes_the_product_that_it_discloses_and_no_other() throws IOException {
    AgentTool.in(directory).succeed("brand named.jar --set product=Acme");
    AgentTool.in(directory).succeed("brand tomcat.jar --set product=Acme --profile tomcat");

    assertThat(branded("named.jar").succeed("dictionary Acme"))
        .contains("about Acme", "| version |");
    branded("named.jar").succeed("dictionary Acme --to out");
    for (var command : new String[] {"dictionary", "manifest"}) {
      var refused = branded("tomcat.jar").run(command, "kafka");
      assertThat(refused.out()).isEmpty();
      assertThat(refused.err()).contains("this jar reports only tomcat");
    }
  }

  private AgentTool branded(String name) {
    return new AgentTool(directory, directory.resolve(name));
  }
}
