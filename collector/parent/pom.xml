<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.usagetelemetry</groupId>
    <artifactId>usage-telemetry</artifactId>
    <version>1.10.0</version>
    <relativePath>../..</relativePath>
  </parent>

  <artifactId>usage-telemetry-collector-parent</artifactId>
  <packaging>pom</packaging>
  <name>Collector: what its modules share</name>

  <properties>
    <!-- The collector is for Java 25, but the newest JDK for its tests under Wine is 24. -->
    <maven.compiler.release>24</maven.compiler.release>
    <!-- The root locale, which Main sets, and the native access that the jar's manifest allows. -->
    <tests.jvm-options>-Duser.language= -Duser.script= -Duser.country= -Duser.variant= --enable-native-access=ALL-UNNAMED</tests.jvm-options>
    <vertx.version>5.2.5</vertx.version>
    <micrometer.version>1.18.1</micrometer.version>
    <duckdb.version>2.0.1.0</duckdb.version>
    <!-- Such as linux_amd64, for a jar that runs only there and has half the size. -->
    <duckdb.platform/>
    <cvss-calculator.version>1.5.1</cvss-calculator.version>
    <maven-artifact.version>3.10.3</maven-artifact.version>
    <commons-io.version>2.22.0</commons-io.version>
    <jmustache.version>1.17</jmustache.version>
    <axe-core.version>4.14.1</axe-core.version>
    <echarts.version>6.0.0</echarts.version>
    <opentelemetry.version>1.69.1</opentelemetry.version>
    <common-protos.version>2.85.0</common-protos.version>
    <snappy.version>1.1.10.13</snappy.version>
    <kafka-clients.version>4.4.0</kafka-clients.version>
    <jackson2.version>2.23.1</jackson2.version>
    <slf4j.version>2.0.20</slf4j.version>
    <spring-boot.version>4.2.1</spring-boot.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <!-- Newer than the one that Kafka's client brings, for its checks of damaged input. -->
        <groupId>at.yawk.lz4</groupId>
        <artifactId>lz4-java</artifactId>
        <version>1.17.1</version>
      </dependency>
      <!-- Libraries that others bring in two versions. -->
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-core</artifactId>
        <version>${vertx.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>com.fasterxml.jackson.core</groupId>
        <artifactId>jackson-core</artifactId>
        <version>${jackson2.version}</version>
      </dependency>
      <dependency>
        <!-- Kafka's client brings a version with a known vulnerability. -->
        <groupId>org.xerial.snappy</groupId>
        <artifactId>snappy-java</artifactId>
        <version>${snappy.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <scope>compile</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-simple</artifactId>
      <version>${slf4j.version}</version>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <skipTests>${skipCollectorUnitTests}</skipTests>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
