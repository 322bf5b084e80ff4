<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.usagetelemetry</groupId>
    <artifactId>usage-telemetry</artifactId>
    <version>1.10.0</version>
    <relativePath>../..</relativePath>
  </parent>

  <artifactId>usage-telemetry-runtime</artifactId>
  <name>Usage Telemetry Agent: what runs in a server</name>

  <properties>
    <test.forks>2</test.forks>
    <!-- This code runs in its user's language, where %d can give other digits than 0 to 9. -->
    <error-prone.options>-Xep:DefaultLocale:ERROR</error-prone.options>
    <!-- Held back: version 2 obeys the host's slf4j.provider, and then prints warnings. -->
    <oshi-slf4j.version>1.7.36</oshi-slf4j.version>
    <!-- Libraries that the tests load as a server would, each in its own class loader. Not
         dependencies: on the test class path they would see each other. -->
    <logback.version>1.6.10</logback.version>
    <slf4j.version>2.0.20</slf4j.version>
    <log4j.version>2.26.1</log4j.version>
    <jboss-logging.version>3.6.3.Final</jboss-logging.version>
    <reload4j.version>1.2.27</reload4j.version>
    <disruptor.version>4.0.0</disruptor.version>
    <!-- Held back: this is the release that JBoss LogManager 3 is built with. -->
    <smallrye.version>2.15.0</smallrye.version>
    <!-- Held back: Kafka and Spark, whose collections the agent reads, have Scala 2. -->
    <scala.version>2.13.18</scala.version>
    <!-- The reference library for reading CloudEvents. -->
    <cloudevents.version>5.1.0</cloudevents.version>
  </properties>

  <dependencies>
    <dependency>
      <groupId>net.bytebuddy</groupId>
      <artifactId>byte-buddy</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-core</artifactId>
    </dependency>
    <dependency>
      <!-- The classes that we call may change in a minor version; see decision 0018. -->
      <groupId>com.github.oshi</groupId>
      <artifactId>oshi-common</artifactId>
      <version>7.9.2</version>
      <exclusions>
        <exclusion>
          <groupId>org.slf4j</groupId>
          <artifactId>slf4j-api</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
      <version>${oshi-slf4j.version}</version>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-nop</artifactId>
      <version>${oshi-slf4j.version}</version>
      <scope>runtime</scope>
    </dependency>

    <dependency>
      <groupId>net.bytebuddy</groupId>
      <artifactId>byte-buddy-agent</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>net.jqwik</groupId>
      <artifactId>jqwik</artifactId>
      <version>${jqwik.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.networknt</groupId>
      <artifactId>json-schema-validator</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.opentelemetry.proto</groupId>
      <artifactId>opentelemetry-proto</artifactId>
      <version>${opentelemetry-proto.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.google.guava</groupId>
      <artifactId>guava</artifactId>
      <version>${guava.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java-util</artifactId>
      <version>${protobuf.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.cloudevents</groupId>
      <artifactId>cloudevents-http-basic</artifactId>
      <version>${cloudevents.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.cloudevents</groupId>
      <artifactId>cloudevents-json-jackson</artifactId>
      <version>${cloudevents.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <resource>
        <!-- One schema, for editors here and for the command line in the jar. -->
        <directory>${project.basedir}/../../docs</directory>
        <includes>
          <include>profile.schema.json</include>
        </includes>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <!-- Takes in the profiles of servers/, and writes a constant with the classes to look out
             for. Comes before the compiler, which compiles the entry with this constant. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>index-of-hooks</id>
            <phase>process-classes</phase>
            <goals>
              <goal>java</goal>
            </goals>
            <configuration>
              <skip>${skipBuild}</skip>
              <mainClass>dev.usagetelemetry.build.IndexWriter</mainClass>
              <arguments>
                <argument>${project.basedir}/../../servers</argument>
                <argument>${project.build.outputDirectory}</argument>
                <argument>${project.build.directory}/generated-sources/entry</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <!-- Java 17: everything that the application cannot see. -->
            <id>default-compile</id>
            <configuration>
              <!-- Names of local variables cost each server 37 KB of metaspace, and no stack trace
                   shows them. -->
              <debuglevel>lines,source</debuglevel>
              <compileSourceRoots>
                <compileSourceRoot>${project.build.sourceDirectory}</compileSourceRoot>
                <compileSourceRoot>${project.basedir}/src/build/java</compileSourceRoot>
                <compileSourceRoot>${project.basedir}/src/shared/java</compileSourceRoot>
                <compileSourceRoot>${project.basedir}/src/stubs/java</compileSourceRoot>
              </compileSourceRoots>
              <compilerArgs combine.children="append">
                <!-- Without it, the first "a" + b of a JVM loads 30 classes, in premain of every tool. -->
                <arg>-XDstringConcat=inline</arg>
                <!-- The classes of the entry that it needs are compiled below, for Java 8. -->
                <arg>-implicit:none</arg>
              </compilerArgs>
              <excludes>
                <exclude>dev/usagetelemetry/entry/**</exclude>
                <!-- The compiler only reads the stubs. -->
                <exclude>jdk/**</exclude>
              </excludes>
            </configuration>
          </execution>
          <execution>
            <!-- Java 8: so that an older JVM gets a polite line instead of an abort. -->
            <id>entry</id>
            <phase>process-classes</phase>
            <goals>
              <goal>compile</goal>
            </goals>
            <configuration>
              <release>8</release>
              <debuglevel>lines,source</debuglevel>
              <compileSourceRoots>
                <compileSourceRoot>${project.build.sourceDirectory}</compileSourceRoot>
                <compileSourceRoot>${project.build.directory}/generated-sources/entry</compileSourceRoot>
              </compileSourceRoots>
              <includes>
                <include>dev/usagetelemetry/entry/**</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>libraries-of-servers-for-tests</id>
            <phase>generate-test-resources</phase>
            <goals>
              <goal>copy</goal>
            </goals>
            <configuration>
              <outputDirectory>${project.build.directory}/test-libraries</outputDirectory>
              <skip>${maven.test.skip}</skip>
              <stripVersion>true</stripVersion>
              <artifactItems>
                <artifactItem><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>${logback.version}</version></artifactItem>
                <artifactItem><groupId>ch.qos.logback</groupId><artifactId>logback-core</artifactId><version>${logback.version}</version></artifactItem>
                <artifactItem><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></artifactItem>
                <artifactItem><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>${slf4j.version}</version></artifactItem>
                <artifactItem><groupId>org.slf4j</groupId><artifactId>slf4j-jdk14</artifactId><version>${slf4j.version}</version></artifactItem>
                <artifactItem><groupId>org.slf4j</groupId><artifactId>slf4j-reload4j</artifactId><version>${slf4j.version}</version></artifactItem>
                <artifactItem><groupId>org.slf4j</groupId><artifactId>jul-to-slf4j</artifactId><version>${slf4j.version}</version></artifactItem>
                <artifactItem><groupId>ch.qos.reload4j</groupId><artifactId>reload4j</artifactId><version>${reload4j.version}</version></artifactItem>
                <artifactItem><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-api</artifactId><version>${log4j.version}</version></artifactItem>
                <artifactItem><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-core</artifactId><version>${log4j.version}</version></artifactItem>
                <artifactItem><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-slf4j2-impl</artifactId><version>${log4j.version}</version></artifactItem>
                <artifactItem><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-layout-template-json</artifactId><version>${log4j.version}</version></artifactItem>
                <artifactItem><groupId>com.lmax</groupId><artifactId>disruptor</artifactId><version>${disruptor.version}</version></artifactItem>
                <artifactItem><groupId>org.jboss.logging</groupId><artifactId>jboss-logging</artifactId><version>${jboss-logging.version}</version></artifactItem>
                <artifactItem><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-1.2-api</artifactId><version>${log4j.version}</version></artifactItem>
                <!-- Held back: older servers have these two, and the next line is their successor. -->
                <artifactItem><groupId>org.jboss.logmanager</groupId><artifactId>jboss-logmanager</artifactId><version>2.1.19.Final</version></artifactItem>
                <artifactItem><groupId>org.wildfly.common</groupId><artifactId>wildfly-common</artifactId><version>1.5.4.Final</version></artifactItem>
                <artifactItem><groupId>org.jboss.logmanager</groupId><artifactId>jboss-logmanager</artifactId><version>3.2.2.Final</version><destFileName>jboss-logmanager-3.jar</destFileName></artifactItem>
                <artifactItem><groupId>io.smallrye.common</groupId><artifactId>smallrye-common-constraint</artifactId><version>${smallrye.version}</version></artifactItem>
                <artifactItem><groupId>io.smallrye.common</groupId><artifactId>smallrye-common-net</artifactId><version>${smallrye.version}</version></artifactItem>
                <artifactItem><groupId>io.smallrye.common</groupId><artifactId>smallrye-common-os</artifactId><version>${smallrye.version}</version></artifactItem>
                <artifactItem><groupId>org.apache.tomcat</groupId><artifactId>tomcat-juli</artifactId><version>11.0.30</version></artifactItem>
                <artifactItem><groupId>org.scala-lang</groupId><artifactId>scala-library</artifactId><version>${scala.version}</version></artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <!-- The tests of the tools use them too. -->
            <id>test-fixtures</id>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <!-- Maven looks for this jar even with -Dmaven.test.skip. -->
              <skip>false</skip>
              <!-- Otherwise it warns then that the jar is empty. -->
              <forceCreation>${maven.test.skip}</forceCreation>
              <excludes>
                <exclude>**/*Test.class</exclude>
                <exclude>**/*Test$*.class</exclude>
              </excludes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- mvn -pl agent/runtime -Pmutation test-compile: changes the gate and consent in many small
           ways, and lists the changes that no unit test notices. -->
      <id>mutation</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.pitest</groupId>
            <artifactId>pitest-maven</artifactId>
            <version>1.30.2</version>
            <dependencies>
              <dependency>
                <groupId>org.pitest</groupId>
                <artifactId>pitest-junit5-plugin</artifactId>
                <version>1.2.3</version>
              </dependency>
            </dependencies>
            <executions>
              <execution>
                <phase>test-compile</phase>
                <goals>
                  <goal>mutationCoverage</goal>
                </goals>
              </execution>
            </executions>
            <configuration>
              <targetClasses>
                <param>dev.usagetelemetry.report.Gate</param>
                <param>dev.usagetelemetry.consent.Consent*</param>
                <param>dev.usagetelemetry.consent.OptIn*</param>
                <param>dev.usagetelemetry.consent.ProductVariables</param>
                <param>dev.usagetelemetry.settings.Statements</param>
              </targetClasses>
              <targetTests>
                <param>dev.usagetelemetry.report.GateTest</param>
                <param>dev.usagetelemetry.wiring.*Test</param>
                <param>dev.usagetelemetry.consent.*Test</param>
                <param>dev.usagetelemetry.settings.*Test</param>
              </targetTests>
              <parseSurefireConfig>false</parseSurefireConfig>
              <argLine>${quick-jvm} ${tests.jvm-options}</argLine>
              <outputFormats>HTML,CSV</outputFormats>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
