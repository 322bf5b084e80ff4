package dev.usagetelemetry.collector.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class BillOfMaterialsIT {

  private static final String LIBRARIES = "BOOT-INF/lib/";

  @Test
  void lists_each_library_of_the_jar_and_the_script_of_the_page() throws IOException {
    try (var jar = new ZipFile(RunningCollector.JAR)) {
      var bill = jar.getEntry("META-INF/sbom/usage-telemetry-collector.cdx.json");
      assertThat(bill).as("the bill, which Maven makes only while it is online").isNotNull();
      var listed = new ArrayList<String>();
      for (var part : JsonMapper.shared().readTree(jar.getInputStream(bill)).path("components")) {
        listed.add(part.path("name").stringValue() + "-" + part.path("version").stringValue());
      }
      var inside =
          jar.stream()
              .map(ZipEntry::getName)
              .filter(name -> name.startsWith(LIBRARIES) && name.endsWith(".jar"))
              .map(name ->
                  name.substring(LIBRARIES.length()).replaceFirst("(-linux_\\w+)?\\.jar$", ""))
              .toList();

      assertThat(listed).containsAll(inside);
      listed.removeAll(inside);
      assertThat(listed).singleElement().asString().startsWith("echarts-");
    }
  }
}
