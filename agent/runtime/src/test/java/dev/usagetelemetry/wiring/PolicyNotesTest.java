package dev.usagetelemetry.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.model.LogText;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PolicyNotesTest {

  @Test
  void names_each_item_that_can_match_nothing(@TempDir Path folder) throws Exception {
    var policy = folder.resolve("policy.properties");
    Files.writeString(
        policy,
        "mode=allow\nproducts=kafka,Tomcat 11\nsections=Environment,topics,indexes,enviroment\n"
            + "endpoints=https://vendor.example/old");
    var jvm = new Jvm();
    jvm.arguments = "endpoint=https://vendor.example/";
    jvm.variable("USAGE_TELEMETRY_POLICY", policy.toString());
    assertThat(Telemetry.notes(jvm.agent()))
        .extracting(LogText::body)
        .containsExactly(
            "setting products in the policy file (policy.properties, line 2) lists \"Tomcat 11\","
                + " which cannot be the id of a product",
            "the policy lists other endpoints than https://vendor.example/",
            "the policy lists the section \"enviroment\", which no product has");
  }
}
