<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.usagetelemetry</groupId>
    <artifactId>usage-telemetry-collector-parent</artifactId>
    <version>1.10.0</version>
    <relativePath>../parent</relativePath>
  </parent>

  <artifactId>usage-telemetry-collector-fleet</artifactId>
  <name>Collector: the synthetic fleet</name>

  <!-- A fleet needs the built-in schemas, so its tests are in the module above. -->

  <dependencies>
    <dependency>
      <groupId>dev.usagetelemetry</groupId>
      <artifactId>usage-telemetry-collector-core</artifactId>
      <version>${project.version}</version>
    </dependency>
  </dependencies>
</project>
