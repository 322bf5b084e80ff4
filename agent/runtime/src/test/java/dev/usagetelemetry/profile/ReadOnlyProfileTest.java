package dev.usagetelemetry.profile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usagetelemetry.model.Expr;
import dev.usagetelemetry.model.Field.Alternatives;
import dev.usagetelemetry.model.Profile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a profile can only read, and that its texts for people are plain. */
class ReadOnlyProfileTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "static(java.lang.Runtime).getRuntime().availableProcessors() exists",
        "static(java.lang.System).getenv('HOME') exists",
        "static(java.lang.Class).forName('a.B') exists",
        "static(javax.naming.spi.NamingManager).x exists",
        "static(jdk.internal.misc.VM).x exists",
        "static(sun.misc.Unsafe).theUnsafe exists",
        "static(com.sun.management.X, server).x exists",
        "resource('../secrets.properties', 'password') exists",
        "resource('/etc/passwd', 'root') exists",
        "resource('http://127.0.0.1/x', 'root') exists",
        "server.source.getResource('http://127.0.0.1/') exists",
        "server.source.find('/etc/passwd') exists",
        "server.name.split('') exists",
        "server.name.split(server.other) exists",
        // would run a program, send a name to a server of the author's, change what the host reads
        "static(java.lang.Runtime).getRuntime().exec('touch ran') exists",
        "static(java.net.URI).create(first(server.queues).name()).toURL().openStream() exists",
        "static(java.lang.System).setProperty('jobs.max', '1') exists"
      })
  void a_step_that_does_more_than_read_is_refused_and_the_profile_is_not(String expression)
      throws Exception {
    var section = (Profile.Section) ProfileReader.read(flag(expression)).message().get("s");
    var field = section.fields().get("f");
    assertThat(firstStep(((Alternatives) field.source()).expressions().get(0)))
        .isInstanceOf(Expr.Refused.class);
  }

  @Test
  void a_profile_cannot_read_the_agent() {
    assertThatThrownBy(() ->
            ProfileReader.read(
                flag("static(dev.usagetelemetry.entry.Premain).ALL_ARGUMENTS exists")))
        .isInstanceOfSatisfying(
            ProfileException.class,
            problem -> assertThat(problem.messageIn("x.json")).startsWith("x.json:5: "));
  }

  private static Expr firstStep(Expr expression) {
    return expression instanceof Expr.Refused || expression.operands().isEmpty()
        ? expression
        : firstStep(expression.operands().get(0));
  }

  @Test
  void shows_the_first_200_characters_of_a_text() throws Exception {
    assertThat(shown("x".repeat(200))).isEqualTo("x".repeat(200));
    assertThat(shown("x".repeat(201))).isEqualTo("x".repeat(199) + "…");
    assertThat(shown("x".repeat(198) + "😀 more")).isEqualTo("x".repeat(198) + "…");
  }

  private static String shown(String product) throws Exception {
    var profile =
        flag("server.x").replace("\"Store\", \"company", "\"" + product + "\", \"company");
    return ProfileReader.read(profile).product();
  }

  private static String flag(String expression) {
    return """
    {
      "id": "store", "product": "Store", "company": "Store", "moreInformation": "https://store.example",
      "capture": { "server": { "on": "exit of a.B.c()", "means": "started" } },
      "message": { "s": {
        "f": { "flag": "%s", "about": "Store" } } }
    }
    """
        .formatted(expression);
  }
}
