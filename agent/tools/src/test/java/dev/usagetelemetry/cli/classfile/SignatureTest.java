package dev.usagetelemetry.cli.classfile;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads types as class files write them. */
class SignatureTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "J | long",
        "[[Ljava/lang/String; | java.lang.String[][]",
        "Ljava/util/Map<TK;+La/B;>; | java.util.Map<a.K, a.B>",
        "Ljava/util/List<*>; | java.util.List<?>",
        "La/Outer<La/B;>.Inner; | a.Outer$Inner<a.B>",
        "La/Outer<La/B;>.Inner<La/C;>; | a.Outer$Inner<a.C>"
      })
  void a_field_has_its_type_and_type_arguments(String signature, String type) {
    assertThat(Signature.ofField(signature, Map.of("K", JavaType.of("a.K")))).hasToString(type);
  }

  @Test
  void a_method_has_its_parameters_and_its_result_last() {
    var signature = "<T:Ljava/lang/Object;>(ILjava/lang/Class<TT;>;)TT;^La/Failure;";
    assertThat(Signature.ofMethod(signature, Map.of()))
        .extracting(JavaType::toString)
        .containsExactly("int", "java.lang.Class<?>", "?");
    assertThat(Signature.parameters(signature)).containsExactly("T");
  }
}
