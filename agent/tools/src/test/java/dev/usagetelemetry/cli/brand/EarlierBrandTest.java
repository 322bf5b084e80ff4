package dev.usagetelemetry.cli.brand;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.Jars;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EarlierBrandTest {

  @TempDir Path folder;

  @Test
  void only_a_branded_jar_without_application_classes_may_be_overwritten() throws IOException {
    var signed = jar("company=C", "META-INF/", "META-INF/MANIFEST.MF", "META-INF/VENDOR.SF");
    assertThat(EarlierBrand.isAt(signed)).isTrue();
    assertThat(EarlierBrand.isAt(jar("company=C", "com/example/Main.class"))).isFalse();
    assertThat(EarlierBrand.isAt(jar(""))).isFalse();
  }

  private Path jar(String brand, String... others) throws IOException {
    var entries = new HashMap<String, byte[]>();
    entries.put("agent/brand.properties", brand.getBytes(UTF_8));
    entries.put("dev/usagetelemetry/entry/Premain.class", "code".getBytes(UTF_8));
    for (var other : others) {
      entries.put(other, new byte[0]);
    }
    return Jars.write(Files.createTempFile(folder, "my", ".jar"), entries);
  }
}
