<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.usagetelemetry</groupId>
    <artifactId>usage-telemetry</artifactId>
    <version>1.10.0</version>
    <relativePath>../..</relativePath>
  </parent>

  <artifactId>usage-telemetry-lowering</artifactId>
  <name>Usage Telemetry Agent: the build step for Java 8</name>

  <dependencies>
    <dependency>
      <groupId>org.ow2.asm</groupId>
      <artifactId>asm-commons</artifactId>
      <version>9.11.1</version>
    </dependency>

    <dependency>
      <!-- For its backports. -->
      <groupId>dev.usagetelemetry</groupId>
      <artifactId>usage-telemetry-runtime</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
