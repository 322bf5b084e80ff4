<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>dev.usagetelemetry</groupId>
  <artifactId>usage-telemetry</artifactId>
  <version>1.8.0</version>
  <packaging>pom</packaging>
  <name>Usage Telemetry Agent</name>
  <description>Honest usage telemetry for any JVM server, from one jar and with no change to the server.</description>

  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <modules>
    <module>agent/runtime</module>
    <module>agent/tools</module>
    <module>agent/lowering</module>
    <module>agent</module>
    <module>agent/maven-plugin</module>
    <module>agent-it</module>
  </modules>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- A fixed time in every archive entry, so that two builds of one commit are the same
         bytes. -->
    <project.build.outputTimestamp>2027-01-05T20:40:00Z</project.build.outputTimestamp>

    <!-- The agent, its commands, its Maven plug-in and the tests' example servers run on other
         people's JVMs. The collector has a JVM of its own, and is compiled for Java 25. -->
    <maven.compiler.release>17</maven.compiler.release>

    <byte-buddy.version>1.18.18</byte-buddy.version>
    <jackson.version>3.3.1</jackson.version>
    <picocli.version>4.7.7</picocli.version>
    <opentelemetry-proto.version>1.11.0-alpha</opentelemetry-proto.version>
    <protobuf.version>4.37.1</protobuf.version>
    <jose4j.version>0.9.7</jose4j.version>
    <jspecify.version>1.0.1</jspecify.version>
    <error-prone.version>2.54.0</error-prone.version>
    <!-- -DskipUnitTests still runs the integration tests; -DskipTests skips all tests. -->
    <maven.test.skip>false</maven.test.skip>
    <skipTests>${maven.test.skip}</skipTests>
    <skipUnitTests>${skipTests}</skipUnitTests>
    <!-- Profiles that run only a part of agent-it skip the collector's tests. -->
    <skipCollectorTests>${skipTests}</skipCollectorTests>
    <skipCollectorUnitTests>${skipUnitTests}</skipCollectorUnitTests>
    <!-- See the profiles "intel-mac" and "windows-on-arm". -->
    <duckdb.missing>false</duckdb.missing>
    <!-- mvn verify runs what needs a JDK and Maven alone and is quick; mvn verify -Pfull runs the
         tests that are tagged "full". -->
    <tests.groups/>
    <tests.excluded>full | footprint | processor-time</tests.excluded>
    <!-- A regular expression for those of .mvn/hidden-variables.txt that a module's tests need. -->
    <tests.kept-variables/>
    <!-- Whether this build starts no agent, so that a policy of the machine does not matter. -->
    <tests.start-no-agent>${skipTests}</tests.start-no-agent>
    <!-- The agent's tests attach to their own JVM, which a future JDK will refuse by default, and
         need a package that the agent opens for itself. The collector's modules replace these options. -->
    <tests.jvm-options>-XX:+EnableDynamicAgentLoading --add-opens=java.base/jdk.internal.misc=ALL-UNNAMED</tests.jvm-options>
    <!-- For JVMs that end within a minute. The optimizing compiler costs them more than it saves:
         the agent's unit tests took 90 s of processor time with it, and 54 without. Room for
         their classes from the start spares them several full collections. -->
    <quick-jvm>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:MetaspaceSize=128m</quick-jvm>
    <!-- Each JVM pays for its own warm-up, so only the modules that the build waits for have two. -->
    <test.forks>1</test.forks>
    <!-- -DargLine=... adds JVM options. -->
    <argLine/>
    <lint>-Xlint:all,-processing,-serial,-options,-removal,-classfile,-path</lint>
    <checks.warnings>-Werror</checks.warnings>
    <!-- A module's own options. -->
    <error-prone.options/>
    <!-- Spotless, Error Prone and NullAway take four fifths of a build's processor time, and change
         no class file. The profiles "unchecked", "untested-jdk" and "demo" switch them off with
         these three. InlineFormatString would put pages of SQL into the calls that fill them. -->
    <checks.phase>process-sources</checks.phase>
    <checks.javac>-Xplugin:ErrorProne -XepIgnoreUnknownCheckNames -Xep:InlineFormatString:OFF -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:JSpecifyMode=false -XepOpt:NullAway:ExcludedFieldAnnotations=picocli.CommandLine.Option,picocli.CommandLine.Parameters,picocli.CommandLine.Spec,picocli.CommandLine.Mixin ${error-prone.options}</checks.javac>
    <checks.mark>checked</checks.mark>
    <!-- See the profile "check-tests". -->
    <checks.test-javac>-proc:none</checks.test-javac>
    <!-- See the profile "built". -->
    <skipBuild>false</skipBuild>
    <nullaway.version>0.14.4</nullaway.version>
    <google-java-format.version>2.0.0</google-java-format.version>

    <junit.version>6.1.3</junit.version>
    <assertj.version>3.27.7</assertj.version>
    <!-- 1.10 and newer print a message of their own into the output of every test. -->
    <jqwik.version>1.9.3</jqwik.version>
    <guava.version>33.8.0-jre</guava.version>
    <awaitility.version>4.4.1</awaitility.version>
    <wiremock.version>3.13.3</wiremock.version>
    <archunit.version>1.5.1</archunit.version>
    <json-schema-validator.version>3.0.9</json-schema-validator.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>tools.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>net.bytebuddy</groupId>
        <artifactId>byte-buddy</artifactId>
        <version>${byte-buddy.version}</version>
      </dependency>
      <dependency>
        <groupId>net.bytebuddy</groupId>
        <artifactId>byte-buddy-agent</artifactId>
        <version>${byte-buddy.version}</version>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>${jspecify.version}</version>
      </dependency>
      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>${assertj.version}</version>
      </dependency>
      <dependency>
        <groupId>org.awaitility</groupId>
        <artifactId>awaitility</artifactId>
        <version>${awaitility.version}</version>
      </dependency>
      <dependency>
        <!-- standalone: WireMock's Jetty and Jackson 2 stay out of the convergence check -->
        <groupId>org.wiremock</groupId>
        <artifactId>wiremock-standalone</artifactId>
        <version>${wiremock.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit</artifactId>
        <version>${archunit.version}</version>
      </dependency>
      <dependency>
        <groupId>com.networknt</groupId>
        <artifactId>json-schema-validator</artifactId>
        <version>${json-schema-validator.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <!-- .mvn/maven.config makes it copy, since a hard link would change with the next build. -->
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-site-plugin</artifactId>
          <version>3.22.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-antrun-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <skipTests>${skipUnitTests}</skipTests>
            <groups>${tests.groups}</groups>
            <excludedGroups>${tests.excluded}</excludedGroups>
            <!-- Most modules lack a named test, so .mvn/named-tests.bsh checks the whole build. -->
            <failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
            <trimStackTrace>false</trimStackTrace>
            <argLine>${quick-jvm} ${tests.jvm-options} ${argLine}</argLine>
            <excludedEnvironmentVariables>${hiddenVariables}</excludedEnvironmentVariables>
            <!-- Stretches the agent's timeouts (AgentThread), so that a busy machine fails no test. -->
            <environmentVariables>
              <UTA_INTERNAL_TIMEOUT_FACTOR>20</UTA_INTERNAL_TIMEOUT_FACTOR>
            </environmentVariables>
            <forkCount>${test.forks}</forkCount>
            <systemPropertyVariables>
              <java.util.logging.config.file>${maven.multiModuleProjectDirectory}/.mvn/test-logging.properties</java.util.logging.config.file>
            </systemPropertyVariables>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <!-- By itself, Failsafe ignores -DskipTests. -->
            <skip>${skipTests}</skip>
            <groups>${tests.groups}</groups>
            <excludedGroups>${tests.excluded}</excludedGroups>
            <!-- Most modules lack a named test, so .mvn/named-tests.bsh checks the whole build. -->
            <failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
            <trimStackTrace>false</trimStackTrace>
            <argLine>${quick-jvm} ${tests.jvm-options} ${argLine}</argLine>
            <excludedEnvironmentVariables>${hiddenVariables}</excludedEnvironmentVariables>
            <systemPropertyVariables>
              <java.util.logging.config.file>${maven.multiModuleProjectDirectory}/.mvn/test-logging.properties</java.util.logging.config.file>
            </systemPropertyVariables>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>3.8.1</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <executions>
            <execution>
              <!-- Tests are checked for bugs, but not for null safety: without NullAway. -->
              <id>default-testCompile</id>
              <configuration>
                <compilerArgs combine.self="override">
                  <arg>${lint}</arg>
                  <arg>${checks.warnings}</arg>
                  <arg>-XDcompilePolicy=simple</arg>
                  <arg>-XDshould-stop.ifError=FLOW</arg>
                  <arg>${checks.test-javac}</arg>
                </compilerArgs>
                <annotationProcessorPaths combine.self="override">
                  <path>
                    <groupId>com.google.errorprone</groupId>
                    <artifactId>error_prone_core</artifactId>
                    <version>${error-prone.version}</version>
                  </path>
                </annotationProcessorPaths>
              </configuration>
            </execution>
          </executions>
          <configuration>
            <!-- Nothing is generated, but the compiler creates this folder, and the profile
                 "check-again" sees from its name how the classes were compiled. -->
            <generatedSourcesDirectory>${project.build.directory}/${checks.mark}</generatedSourcesDirectory>
            <!-- In Maven's own JVM, which .mvn/jvm.config opens for Error Prone. -->
            <compilerArgs>
              <arg>${lint}</arg>
              <arg>${checks.warnings}</arg>
              <arg>-XDcompilePolicy=simple</arg>
              <arg>-XDshould-stop.ifError=FLOW</arg>
              <arg>${checks.javac}</arg>
            </compilerArgs>
            <annotationProcessorPaths>
              <path>
                <groupId>com.google.errorprone</groupId>
                <artifactId>error_prone_core</artifactId>
                <version>${error-prone.version}</version>
              </path>
              <path>
                <groupId>com.uber.nullaway</groupId>
                <artifactId>nullaway</artifactId>
                <version>${nullaway.version}</version>
              </path>
            </annotationProcessorPaths>
          </configuration>
        </plugin>
        <plugin>
          <!-- Its validator warns of keywords in its own schema; .mvn/jvm.config silences that. -->
          <groupId>org.cyclonedx</groupId>
          <artifactId>cyclonedx-maven-plugin</artifactId>
          <version>2.9.3</version>
          <configuration>
            <outputFormat>json</outputFormat>
            <!-- A serial number would make each build different. -->
            <includeBomSerialNumber>false</includeBomSerialNumber>
            <includeProvidedScope>false</includeProvidedScope>
            <includeTestScope>false</includeTestScope>
            <skipNotDeployed>false</skipNotDeployed>
            <skipAttach>true</skipAttach>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>3.12.0</version>
        <configuration>
          <java>
            <includes>
              <include>src/*/java/**/*.java</include>
              <include>src/dispatcher/**/*.java</include>
              <include>src/test/clients/**/*.java</include>
              <include>servers/*/test/*.java</include>
              <include>servers/*/programs/**/*.java</include>
            </includes>
            <googleJavaFormat>
              <version>${google-java-format.version}</version>
            </googleJavaFormat>
          </java>
        </configuration>
        <executions>
          <execution>
            <goals>
              <goal>check</goal>
            </goals>
            <phase>${checks.phase}</phase>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.8.0</version>
        <executions>
          <execution>
            <id>the-house-rules</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireJavaVersion>
                  <version>[25,)</version>
                </requireJavaVersion>
                <requireMavenVersion>
                  <version>[3.10.0,)</version>
                </requireMavenVersion>
                <dependencyConvergence/>
                <requirePluginVersions/>
              </rules>
            </configuration>
          </execution>
          <execution>
            <!-- The agent has no way to ignore a policy, and a policy can name its own endpoint. -->
            <id>no-policy</id>
            <phase>process-test-classes</phase>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <skip>${tests.start-no-agent}</skip>
              <rules>
                <requireFilesDontExist>
                  <message>This machine has a telemetry policy, which could block or redirect the messages of the tests and the demo, so they do not run here. To build the jars, run mvn package -DskipTests.</message>
                  <files>
                    <file>/etc/usage-telemetry/policy.properties</file>
                    <file>/Library/Application Support/usage-telemetry/policy.properties</file>
                    <file>C:/ProgramData/usage-telemetry/policy.properties</file>
                    <file>${env.PROGRAMDATA}/usage-telemetry/policy.properties</file>
                  </files>
                </requireFilesDontExist>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Surefire and Failsafe hide variables only by their exact names. This step lists the
             user's variables that match a line of .mvn/hidden-variables.txt. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <!-- 3.9 warns of its goal bsh-property in each module. The scripting plug-in, which it
             recommends, does not let a script see the other modules. -->
        <version>3.8.0</version>
        <executions>
          <execution>
            <id>hidden-variables</id>
            <phase>process-test-classes</phase>
            <goals>
              <goal>bsh-property</goal>
            </goals>
            <configuration>
              <properties>
                <property>hiddenVariables</property>
              </properties>
              <source>
                file = new File(session.request.multiModuleProjectDirectory, ".mvn/hidden-variables.txt");
                pattern = "(?i)";
                for (line : java.nio.file.Files.readAllLines(file.toPath())) {
                  if (!line.startsWith("#")) pattern += "|" + line;
                }
                // Surefire refuses an empty list.
                hiddenVariables = "DO_NOT_TRACK";
                for (name : new ArrayList(new HashMap(System.getenv()).keySet())) {
                  if (name.matches(pattern) @and !name.matches("${tests.kept-variables}")) {
                    hiddenVariables += "," + name;
                  }
                }
              </source>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- The collector is an add-on. Without its folder, or with -P-collector, Maven builds only the agent. -->
      <id>collector</id>
      <activation>
        <file>
          <exists>${basedir}/collector/pom.xml</exists>
        </file>
      </activation>
      <modules>
        <module>collector/parent</module>
        <module>collector/core</module>
        <module>collector/backends</module>
        <module>collector/fleet</module>
        <module>collector</module>
      </modules>
    </profile>
    <profile>
      <!-- -DskipChecks: the same jars, without Spotless, Error Prone and NullAway. -->
      <id>unchecked</id>
      <activation>
        <property>
          <name>skipChecks</name>
          <value>true</value>
        </property>
      </activation>
      <properties>
        <checks.phase>none</checks.phase>
        <checks.javac>-proc:none</checks.javac>
        <checks.mark>unchecked</checks.mark>
      </properties>
    </profile>
    <profile>
      <!-- Error Prone and the formatter use the compiler's insides, and a new compiler has new
           warnings. So these gates are on only with a JDK that has a file in .mvn/tested-jdks. -->
      <id>untested-jdk</id>
      <activation>
        <file>
          <missing>${maven.multiModuleProjectDirectory}/.mvn/tested-jdks/${java.specification.version}</missing>
        </file>
      </activation>
      <properties>
        <lint>-Xlint:none</lint>
        <checks.warnings>-nowarn</checks.warnings>
        <checks.phase>none</checks.phase>
        <checks.javac>-proc:none</checks.javac>
        <checks.mark>unchecked</checks.mark>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>untested-jdk</id>
                <inherited>false</inherited>
                <phase>validate</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <target>
                    <echo level="warning" message="JDK ${java.specification.version} is not one that we test, so this build leaves out Error Prone, the formatter and the compiler's warnings."/>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- The compiler would take unchecked classes for up to date, and Error Prone would never see
           their sources. So the next build with checks deletes them first. -->
      <id>check-again</id>
      <activation>
        <file>
          <exists>${basedir}/target/unchecked</exists>
        </file>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-clean-plugin</artifactId>
            <executions>
              <execution>
                <id>unchecked-classes</id>
                <phase>${checks.phase}</phase>
                <goals>
                  <goal>clean</goal>
                </goals>
                <configuration>
                  <excludeDefaultDirectories>true</excludeDefaultDirectories>
                  <filesets>
                    <fileset>
                      <directory>${project.build.directory}</directory>
                      <includes>
                        <include>classes/**/*.class</include>
                        <include>unchecked</include>
                      </includes>
                    </fileset>
                  </filesets>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- -DcheckTests: compiles the tests anew, with Error Prone. They are half of all sources, so
           this is a step of .ci/run, and mvn verify does not wait for it. -->
      <id>check-tests</id>
      <activation>
        <property>
          <name>checkTests</name>
          <value>true</value>
        </property>
      </activation>
      <properties>
        <checks.test-javac>${checks.javac}</checks.test-javac>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-clean-plugin</artifactId>
            <executions>
              <execution>
                <id>unchecked-tests</id>
                <phase>process-test-sources</phase>
                <goals>
                  <goal>clean</goal>
                </goals>
                <configuration>
                  <excludeDefaultDirectories>true</excludeDefaultDirectories>
                  <filesets>
                    <fileset>
                      <directory>${project.build.testOutputDirectory}</directory>
                      <includes>
                        <include>**/*.class</include>
                      </includes>
                    </fileset>
                  </filesets>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- -DskipBuild: tests the classes and jars of the last build, whatever has changed since. -->
      <id>built</id>
      <activation>
        <property>
          <name>skipBuild</name>
          <value>true</value>
        </property>
      </activation>
      <properties>
        <checks.phase>none</checks.phase>
        <enforcer.skip>true</enforcer.skip>
        <maven.main.skip>true</maven.main.skip>
        <maven.resources.skip>true</maven.resources.skip>
        <maven.plugin.skip>true</maven.plugin.skip>
        <cyclonedx.skip>true</cyclonedx.skip>
        <spring-boot.repackage.skip>true</spring-boot.repackage.skip>
      </properties>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-compiler-plugin</artifactId>
              <configuration>
                <skip>true</skip>
              </configuration>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>
    <profile>
      <!-- -Dtest=NAME fails the build if no module runs that test. -->
      <id>named-unit-tests</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>build-helper-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>named-unit-tests</id>
                <phase>test</phase>
                <goals>
                  <goal>bsh-property</goal>
                </goals>
                <configuration>
                  <source>
                    option = "test";
                    source(session.request.multiModuleProjectDirectory + "/.mvn/named-tests.bsh");
                  </source>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- -Dit.test=NAME fails the build if no module runs that test. -->
      <id>named-integration-tests</id>
      <activation>
        <property>
          <name>it.test</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>build-helper-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>named-integration-tests</id>
                <phase>post-integration-test</phase>
                <goals>
                  <goal>bsh-property</goal>
                </goals>
                <configuration>
                  <source>
                    option = "it.test";
                    source(session.request.multiModuleProjectDirectory + "/.mvn/named-tests.bsh");
                  </source>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Windows cannot delete a file that a class loader or a log still has open. -->
      <id>windows</id>
      <activation>
        <os>
          <family>windows</family>
        </os>
      </activation>
      <properties>
        <argLine>-Djunit.jupiter.tempdir.deletion.strategy.default=org.junit.jupiter.api.io.TempDirDeletionStrategy$IgnoreFailures</argLine>
      </properties>
    </profile>
    <profile>
      <!-- The collector needs DuckDB, whose only library for macOS is for Apple silicon. -->
      <id>intel-mac</id>
      <activation>
        <os>
          <family>mac</family>
          <arch>!aarch64</arch>
        </os>
      </activation>
      <properties>
        <duckdb.missing>true</duckdb.missing>
        <skipCollectorTests>true</skipCollectorTests>
        <skipCollectorUnitTests>true</skipCollectorUnitTests>
      </properties>
    </profile>
    <profile>
      <!-- The collector needs DuckDB, whose only library for Windows is for x64. -->
      <id>windows-on-arm</id>
      <activation>
        <os>
          <family>windows</family>
          <arch>!amd64</arch>
        </os>
      </activation>
      <properties>
        <duckdb.missing>true</duckdb.missing>
        <skipCollectorTests>true</skipCollectorTests>
        <skipCollectorUnitTests>true</skipCollectorUnitTests>
      </properties>
    </profile>
    <profile>
      <!-- Everything that mvn verify leaves out: what needs Linux, root, a browser, another JDK or
           strace, and what takes long. -->
      <id>full</id>
      <properties>
        <tests.groups>full</tests.groups>
        <tests.excluded>footprint | processor-time | built-for-17</tests.excluded>
      </properties>
      <build>
        <plugins>
          <plugin>
            <!-- Names all that is missing, before the first test. -->
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <inherited>false</inherited>
            <executions>
              <execution>
                <id>what-is-missing</id>
                <phase>validate</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>${project.basedir}/.ci/missing</executable>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Only the agent's jar and the Maven plug-in are published. A release stays out of the local repository, too. -->
      <id>release</id>
      <properties>
        <maven.install.skip>true</maven.install.skip>
        <maven.deploy.skip>true</maven.deploy.skip>
        <!-- false sends the bundle to Central. -->
        <skipUpload>true</skipUpload>
      </properties>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-javadoc-plugin</artifactId>
              <version>3.12.0</version>
              <executions>
                <execution>
                  <goals>
                    <goal>jar</goal>
                  </goals>
                </execution>
              </executions>
              <configuration>
                <doclint>all,-missing</doclint>
                <quiet>true</quiet>
              </configuration>
            </plugin>
            <plugin>
              <groupId>org.codehaus.mojo</groupId>
              <artifactId>flatten-maven-plugin</artifactId>
              <version>1.10.2</version>
              <executions>
                <execution>
                  <phase>package</phase>
                  <goals>
                    <goal>flatten</goal>
                  </goals>
                </execution>
              </executions>
              <configuration>
                <flattenMode>ossrh</flattenMode>
                <outputDirectory>${project.build.directory}</outputDirectory>
              </configuration>
            </plugin>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-gpg-plugin</artifactId>
              <version>3.2.8</version>
              <executions>
                <execution>
                  <goals>
                    <goal>sign</goal>
                  </goals>
                </execution>
              </executions>
            </plugin>
            <plugin>
              <groupId>org.sonatype.central</groupId>
              <artifactId>central-publishing-maven-plugin</artifactId>
              <version>0.12.0</version>
              <configuration>
                <skipUpload>${skipUpload}</skipUpload>
              </configuration>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>
    <profile>
      <!-- Only the real servers; mvn verify runs the rest. -->
      <id>servers</id>
      <properties>
        <tests.excluded>footprint</tests.excluded>
        <skipCollectorTests>true</skipCollectorTests>
        <skipUnitTests>true</skipUnitTests>
      </properties>
    </profile>
    <profile>
      <id>server-pages</id>
      <properties>
        <skipCollectorTests>true</skipCollectorTests>
        <skipUnitTests>true</skipUnitTests>
      </properties>
    </profile>
    <profile>
      <!-- Only the fault campaign. -->
      <id>faults</id>
      <properties>
        <skipCollectorTests>true</skipCollectorTests>
        <skipUnitTests>true</skipUnitTests>
      </properties>
    </profile>
    <profile>
      <!-- mvn verify -Dmeasure=NAME: only the tests with that tag run; see agent-it/measure.xml. -->
      <id>measure</id>
      <activation>
        <property>
          <name>measure</name>
        </property>
      </activation>
      <properties>
        <tests.groups>${measure}</tests.groups>
        <tests.excluded/>
        <skipCollectorTests>true</skipCollectorTests>
        <skipUnitTests>true</skipUnitTests>
      </properties>
    </profile>
    <profile>
      <!-- The demo is for people to watch; another command runs the tests. -->
      <id>demo</id>
      <properties>
        <maven.test.skip>true</maven.test.skip>
        <tests.start-no-agent>false</tests.start-no-agent>
        <checks.phase>none</checks.phase>
        <checks.javac>-proc:none</checks.javac>
        <checks.mark>unchecked</checks.mark>
      </properties>
      <build>
        <plugins>
          <plugin>
            <!-- Prints the property demo.phase of each module that has one. The option -q would
                 hide the log of any plug-in, so a script prints the line. -->
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>build-helper-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>demo-phase</id>
                <phase>validate</phase>
                <goals>
                  <goal>bsh-property</goal>
                </goals>
                <configuration>
                  <source>
                    line = project.parent == null
                        ? "The demo builds the jars, and then runs a real Kafka. A first run downloads for some minutes."
                        : project.properties.getProperty("demo.phase");
                    if (line != null) System.out.println("&gt;&gt;&gt; " + line);
                  </source>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
