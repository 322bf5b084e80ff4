package dev.usagetelemetry.collector;

import dev.usagetelemetry.collector.schema.BuiltInProfile;
import dev.usagetelemetry.collector.schema.BuiltIns;
import dev.usagetelemetry.collector.schema.NamedSchema;
import dev.usagetelemetry.collector.schema.Products;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Stands in for the built-in profiles in tests of the core: three components, and no product. */
public final class KnownComponents {

  private static final BuiltIns BUILT_INS =
      new BuiltIns(
          Map.of(),
          Map.of("tomcat", "Apache Tomcat", "netty", "Netty", "hikaricp", "HikariCP"),
          Map.of(
              "tomcat", profile("org.apache.tomcat.embed/tomcat-embed-core"),
              "netty", profile("io.netty/netty-handler"),
              "hikaricp", profile("com.zaxxer/HikariCP")));

  private KnownComponents() {}

  /** The products of some schemas. */
  public static Products with(List<Path> schemas) throws IOException {
    return Products.withNamed(BUILT_INS, schemas.stream().map(NamedSchema::of).toList());
  }

  private static BuiltInProfile profile(String artifact) {
    return new BuiltInProfile(List.of("pkg:maven/" + artifact), List.of(), false);
  }
}
