<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.usagetelemetry</groupId>
    <artifactId>usage-telemetry-collector-parent</artifactId>
    <version>1.10.0</version>
    <relativePath>../parent</relativePath>
  </parent>

  <artifactId>usage-telemetry-collector-backends</artifactId>
  <name>Collector: the back ends, Kafka and OpenSearch</name>

  <dependencies>
    <dependency>
      <groupId>dev.usagetelemetry</groupId>
      <artifactId>usage-telemetry-collector-core</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-clients</artifactId>
      <version>${kafka-clients.version}</version>
    </dependency>
    <dependency>
      <!-- Kafka's client needs this library and the next one for OAuth, but declares neither. -->
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <version>${jackson2.version}</version>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>org.bitbucket.b_c</groupId>
      <artifactId>jose4j</artifactId>
      <version>${jose4j.version}</version>
      <scope>runtime</scope>
    </dependency>
  </dependencies>
</project>
