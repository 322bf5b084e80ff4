<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.usagetelemetry</groupId>
    <artifactId>usage-telemetry-collector-parent</artifactId>
    <version>1.10.0</version>
    <relativePath>parent</relativePath>
  </parent>

  <artifactId>usage-telemetry-collector</artifactId>
  <name>Collector for usage telemetry</name>

  <!-- The command line and the one jar, with the tests that need that jar, the built-in schemas or a
       synthetic fleet. -->

  <properties>
    <test.forks>2</test.forks>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.usagetelemetry</groupId>
      <artifactId>usage-telemetry-collector-core</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.usagetelemetry</groupId>
      <artifactId>usage-telemetry-collector-backends</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.usagetelemetry</groupId>
      <artifactId>usage-telemetry-collector-fleet</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>

    <dependency>
      <!-- Writes the schemas. This scope keeps it out of the jar. -->
      <groupId>dev.usagetelemetry</groupId>
      <artifactId>usage-telemetry-tools</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.usagetelemetry</groupId>
      <artifactId>usage-telemetry-collector-core</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- A sender of OTLP that we did not write, and the class that reads its errors. -->
      <groupId>io.opentelemetry</groupId>
      <artifactId>opentelemetry-exporter-otlp</artifactId>
      <version>${opentelemetry.version}</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>io.opentelemetry</groupId>
          <artifactId>opentelemetry-exporter-sender-okhttp</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.opentelemetry</groupId>
      <artifactId>opentelemetry-exporter-sender-jdk</artifactId>
      <version>${opentelemetry.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.google.api.grpc</groupId>
      <artifactId>proto-google-common-protos</artifactId>
      <version>${common-protos.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Only for its script, which checks the page's accessibility in a browser. -->
      <groupId>com.deque.html.axe-core</groupId>
      <artifactId>selenium</artifactId>
      <version>${axe-core.version}</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <finalName>usage-telemetry-collector</finalName>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <resource>
        <directory>${project.basedir}/..</directory>
        <targetPath>META-INF</targetPath>
        <includes>
          <include>LICENSE</include>
          <include>NOTICE</include>
        </includes>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <!-- The schemas of the built-in profiles. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>schemas</id>
            <phase>process-classes</phase>
            <goals>
              <goal>java</goal>
            </goals>
            <configuration>
              <skip>${skipBuild}</skip>
              <mainClass>dev.usagetelemetry.cli.build.SchemaWriter</mainClass>
              <classpathScope>test</classpathScope>
              <arguments>
                <argument>${project.build.outputDirectory}/schemas</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- The bill of materials, for scanners that look for known vulnerabilities. -->
        <groupId>org.cyclonedx</groupId>
        <artifactId>cyclonedx-maven-plugin</artifactId>
        <configuration>
          <projectType>application</projectType>
          <outputDirectory>${project.build.outputDirectory}/META-INF/sbom</outputDirectory>
          <outputName>usage-telemetry-collector.cdx</outputName>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <!-- A jar that seems up to date would keep older copies of the other modules. -->
          <forceCreation>true</forceCreation>
          <archive>
            <addMavenDescriptor>false</addMavenDescriptor>
            <manifest>
              <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
            </manifest>
            <manifestEntries>
              <!-- For DuckDB. Java 24 and newer warn without it. -->
              <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <!-- One jar that contains whole library jars: DuckDB and Netty find their parts by
             name. -->
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-maven-plugin</artifactId>
        <version>${spring-boot.version}</version>
        <executions>
          <execution>
            <goals>
              <goal>repackage</goal>
            </goals>
            <configuration>
              <mainClass>dev.usagetelemetry.collector.cli.Main</mainClass>
              <!-- The core has the one script of its 12 MB that the page needs. -->
              <excludeGroupIds>org.mvnpm</excludeGroupIds>
              <includeTools>false</includeTools>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <skip>${skipCollectorTests}</skip>
          <!-- While one test waits for a browser or a kill, another one runs. -->
          <forkCount>${test.forks}</forkCount>
          <runOrder>reversealphabetical</runOrder>
          <!-- Uses the compiled classes, to keep the jar's own loader off the tests' class
               path. -->
          <classesDirectory>${project.build.outputDirectory}</classesDirectory>
          <systemPropertyVariables>
            <collector.jar>${project.build.directory}/${project.build.finalName}.jar</collector.jar>
            <agent.jar>${project.basedir}/../agent/target/usage-telemetry-agent.jar</agent.jar>
            <collector.target>${project.build.directory}</collector.target>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Some of these tests run the agent's jar. Every other build makes both jars side by side. -->
      <id>full</id>
      <dependencies>
        <dependency>
          <groupId>dev.usagetelemetry</groupId>
          <artifactId>usage-telemetry-agent</artifactId>
          <version>${project.version}</version>
          <type>pom</type>
          <scope>provided</scope>
          <exclusions>
            <exclusion>
              <groupId>*</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <!-- -DskipBuild: a new jar would replace the one that has the libraries. -->
      <id>built</id>
      <activation>
        <property>
          <name>skipBuild</name>
          <value>true</value>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-jar-plugin</artifactId>
            <executions>
              <execution>
                <id>default-jar</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
