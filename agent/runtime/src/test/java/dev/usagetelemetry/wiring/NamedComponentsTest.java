package dev.usagetelemetry.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.settings.Brand;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A vendor's jar has the sections of those components that the vendor has named. */
class NamedComponentsTest {

  private static final String OF_HIKARI = "hikariPools.count";
  private static final String OF_AGROAL = "agroalPools.count";

  private final Jvm jvm = new Jvm();

  @Test
  void a_jar_that_names_nothing_has_them_all() throws Exception {
    jvm.brand.put("company", "Example Ltd");
    assertThat(jvm.fields("tomcat").fields()).containsKeys(OF_HIKARI, OF_AGROAL);
  }

  @Test
  void a_vendors_jar_has_only_the_named_ones() throws Exception {
    jvm.brand.put(Brand.PROFILES_OF_THE_BRAND, "tomcat");
    assertThat(jvm.fields("tomcat").fields()).doesNotContainKeys(OF_HIKARI, OF_AGROAL);
    jvm.brand.put(Brand.PROFILES_OF_THE_BRAND, "hikaricp,tomcat");
    assertThat(jvm.fields("tomcat").fields()).containsKey(OF_HIKARI).doesNotContainKey(OF_AGROAL);
  }

  @Test
  void a_profile_in_the_settings_is_a_request_too() throws Exception {
    jvm.brand.put(Brand.PROFILES_OF_THE_BRAND, "tomcat");
    var agent = jvm.agentWith(Path.of("../../servers/agroal/profile.json"));
    assertThat(new ProductFields(agent, "tomcat").all().fields())
        .containsKey(OF_AGROAL)
        .doesNotContainKey(OF_HIKARI);
  }

  @Test
  void a_yes_to_the_set_with_all_components_covers_the_smaller_one() throws Exception {
    var withAll = jvm.fields("tomcat").name();
    jvm.brand.put(Brand.PROFILES_OF_THE_BRAND, "tomcat");
    var fields = new ProductFields(jvm.agent(), "tomcat");
    assertThat(fields.name()).isNotEqualTo(withAll);
    assertThat(fields.coveredBy(withAll).fields()).isEqualTo(fields.all().fields().keySet());
  }

  @Test
  void a_policy_for_all_servers_may_list_a_section_that_this_jar_lacks(@TempDir Path folder)
      throws Exception {
    var policy = Files.writeString(folder.resolve("policy"), "mode=allow\nsections=hikariPools");
    jvm.variable("USAGE_TELEMETRY_POLICY", policy.toString());
    jvm.brand.put(Brand.PROFILES_OF_THE_BRAND, "tomcat");
    assertThat(Telemetry.notes(jvm.agent())).isEmpty();
  }
}
