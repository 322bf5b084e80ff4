package dev.usagetelemetry.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.consent.Consent;
import dev.usagetelemetry.settings.BadSetting;
import dev.usagetelemetry.settings.Origin;
import dev.usagetelemetry.transmit.Failure;
import dev.usagetelemetry.transmit.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Loads the agent once more with other words for each origin and each failure, and compares what
 * both decide. The new words are all the same, and look like those that code once searched for.
 */
class RewordingTest {

  private static final String OTHER_WORDS = "status 429 (the environment variable ";
  private static final List<String> REWORDED =
      List.of(Origin.Kind.class.getName(), Failure.Kind.class.getName());

  @Test
  void other_words_change_what_is_shown_and_no_decision() throws Exception {
    var original = new Decisions().call();
    var reworded =
        (Callable<?>)
            new Rewording().loadClass(Decisions.class.getName()).getConstructor().newInstance();
    var again = (Map<?, ?>) reworded.call();

    assertThat(again.get("decided")).isEqualTo(original.get("decided"));
    assertThat(again.get("shown")).isNotEqualTo(original.get("shown"));
    assertThat(original.get("decided"))
        .contains(
            "refused",
            "Granted in a block with 1 headers",
            "Granted in a line with 0 headers",
            "OptedOut in a line with 0 headers",
            "NotOptedIn in a block with 0 headers");
  }

  /** Everything that depends on an origin or on a failure. */
  public static final class Decisions implements Callable<Map<String, List<String>>> {

    private static final String KEY = "headers=X-Key=secret";

    private final List<String> decided = new ArrayList<>();
    private final List<String> shown = new ArrayList<>();

    @Override
    public Map<String, List<String>> call() throws IOException {
      var file = Files.writeString(Path.of("target/reworded.properties"), "optout=true\n");
      for (var consent : List.of("opt-out", "opt-in")) {
        for (var argument :
            List.of(
                "",
                KEY,
                "optin=true",
                "optin=false",
                "config=" + file,
                "endpoint=https://other.example/")) {
          for (var variable :
              List.of(
                  "A=1", "DO_NOT_TRACK=1", "KAFKA_TELEMETRY_OPTIN=1", "KAFKA_TELEMETRY_OPTIN=0")) {
            decide(argument, variable, "consent=" + consent);
          }
        }
      }
      for (var baked : List.of(KEY, "console=never")) {
        decide("", "A=1", baked);
        decide("endpoint=https://other.example/", "A=1", baked);
      }
      for (var kind : Failure.Kind.values()) {
        for (var status : List.of(429, 500)) {
          var failed = new Outcome.Failed(Failure.of(kind, status));
          decided.add(failed.concernsAllMessages() + " " + failed.failure().isThrottling());
          shown.add(failed.reason());
        }
      }
      return Map.of("decided", decided, "shown", shown);
    }

    private void decide(String argument, String variable, String baked) throws IOException {
      var jvm = new Jvm();
      jvm.arguments = argument;
      jvm.variable(variable.split("=", 2)[0], variable.split("=", 2)[1]);
      jvm.brand.put("endpoint", "https://vendor.example/");
      jvm.brand.put(baked.split("=", 2)[0], baked.split("=", 2)[1]);
      try {
        var agent = jvm.agent();
        Consent consent = agent.consentFor(agent.profiles().header("kafka"));
        var text = Jvm.disclosure(agent, consent, "kafka");
        decided.add(
            "%s in a %s with %d headers"
                .formatted(
                    consent.getClass().getSimpleName(),
                    text.contains("\n") ? "block" : "line",
                    agent.settings().headers().size()));
        shown.add(text);
      } catch (BadSetting refused) {
        decided.add("refused");
      }
    }
  }

  /** Defines all of our classes again, and replaces each phrase in the two enums. */
  private static final class Rewording extends ClassLoader {

    Rewording() {
      super(RewordingTest.class.getClassLoader());
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      if (!name.startsWith("dev.usagetelemetry.")) {
        return super.loadClass(name, resolve);
      }
      var known = findLoadedClass(name);
      if (known != null) {
        return known;
      }
      try (var in = getResourceAsStream(name.replace('.', '/') + ".class")) {
        var bytes = REWORDED.contains(name) ? reworded(in.readAllBytes()) : in.readAllBytes();
        return defineClass(name, bytes, 0, bytes.length);
      } catch (IOException unreadable) {
        throw new ClassNotFoundException(name, unreadable);
      }
    }

    private static byte[] reworded(byte[] classFile) {
      var writer = new ClassWriter(0);
      var eachMethod =
          new ClassVisitor(Opcodes.ASM9, writer) {
            @Override
            public MethodVisitor visitMethod(
                int access,
                String name,
                String descriptor,
                @Nullable String signature,
                String @Nullable [] exceptions) {
              return new MethodVisitor(
                  Opcodes.ASM9,
                  super.visitMethod(access, name, descriptor, signature, exceptions)) {
                @Override
                public void visitLdcInsn(Object constant) {
                  super.visitLdcInsn(
                      constant instanceof String text && text.contains(" ")
                          ? OTHER_WORDS
                          : constant);
                }
              };
            }
          };
      new ClassReader(classFile).accept(eachMethod, 0);
      return writer.toByteArray();
    }
  }
}
