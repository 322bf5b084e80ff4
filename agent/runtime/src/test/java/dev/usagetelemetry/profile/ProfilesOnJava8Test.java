package dev.usagetelemetry.profile;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ProfilesOnJava8Test {

  /** Those of {@link JdkReaders} that came later. On Java 8, their field would be absent. */
  private static final String NEWER = "\\.(isBlank|strip|getPackageName|toSeconds|threadId)\\(\\)";

  @ParameterizedTest
  @MethodSource("dev.usagetelemetry.profile.BuiltInProfiles#ids")
  void a_built_in_profile_calls_no_method_that_java_8_lacks(String id) throws IOException {
    assertThat(BuiltInProfiles.text(id)).doesNotContainPattern(NEWER);
  }
}
