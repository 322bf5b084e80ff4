package dev.usagetelemetry.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MissingModuleTest {

  @ParameterizedTest
  @CsvSource({
    "org/w3c/dom/Node, java.xml",
    "com/sun/net/httpserver/HttpHandler, jdk.httpserver",
    "java/lang/management/ManagementFactory, java.management"
  })
  void names_the_missing_module_of_a_jdk_class(String type, String module) {
    assertThat(MissingModule.in(new NoClassDefFoundError(type))).isEqualTo(module);
  }

  @Test
  void finds_the_module_from_a_nested_cause() {
    var cause = new ClassNotFoundException("org.w3c.dom.Node");
    assertThat(MissingModule.in(new ExceptionInInitializerError(cause))).isEqualTo("java.xml");
  }

  @Test
  void names_no_module_for_a_class_of_the_agent() {
    assertThat(MissingModule.in(new NoClassDefFoundError("dev/usagetelemetry/cli/VendorFacts")))
        .isNull();
  }
}
