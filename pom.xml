<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>dev.usagetelemetry</groupId>
  <artifactId>usage-telemetry</artifactId>
  <version>1.10.0</version>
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
    <!-- The agent, its commands, its Maven plug-in and the tests' example servers run on other
         people's JVMs. The collector has a JVM of its own, and sets a newer release. -->
    <maven.compiler.release>17</maven.compiler.release>

    <byte-buddy.version>1.18.18</byte-buddy.version>
    <jackson.version>3.3.1</jackson.version>
    <picocli.version>4.7.7</picocli.version>
    <opentelemetry-proto.version>1.12.0-alpha</opentelemetry-proto.version>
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
    <!-- The user's variables that no test sees, and a regular expression for a module's exceptions. -->
    <tests.hidden-variables>${project.rootDirectory}/.mvn/hidden-variables.txt</tests.hidden-variables>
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
    <!-- A module's own options for the profile "checks". -->
    <error-prone.options/>
    <!-- See the profile "built". -->
    <skipBuild>false</skipBuild>
    <nullaway.version>0.14.4</nullaway.version>
    <google-java-format.version>2.0.0</google-java-format.version>

    <junit.version>6.1.3</junit.version>
    <assertj.version>3.27.7</assertj.version>
    <!-- Held back: 1.10 prints a hidden line into the output of every test. -->
    <jqwik.version>1.9.3</jqwik.version>
    <guava.version>33.8.0-jre</guava.version>
    <awaitility.version>4.4.1</awaitility.version>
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
        <!-- OpenTelemetry's messages bring an older one, of whose use of Unsafe Java warns. -->
        <groupId>com.google.protobuf</groupId>
        <artifactId>protobuf-java</artifactId>
        <version>${protobuf.version}</version>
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

  <dependencies>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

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
            <!-- Most modules lack the test that a command names. -->
            <failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
            <argLine>${quick-jvm} ${tests.jvm-options} ${argLine}</argLine>
            <excludedEnvironmentVariables>${hiddenVariables}</excludedEnvironmentVariables>
            <!-- Stretches the agent's timeouts (AgentThread), so that a busy machine fails no test. -->
            <environmentVariables>
              <UTA_INTERNAL_TIMEOUT_FACTOR>20</UTA_INTERNAL_TIMEOUT_FACTOR>
            </environmentVariables>
            <forkCount>${test.forks}</forkCount>
            <systemPropertyVariables>
              <java.util.logging.config.file>${project.rootDirectory}/.mvn/test-logging.properties</java.util.logging.config.file>
            </systemPropertyVariables>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>3.7.0</version>
          <executions>
            <execution>
              <goals>
                <goal>integration-test</goal>
                <goal>verify</goal>
              </goals>
            </execution>
          </executions>
          <configuration>
            <!-- By itself, Failsafe ignores -DskipTests. -->
            <skip>${skipTests}</skip>
            <groups>${tests.groups}</groups>
            <excludedGroups>${tests.excluded}</excludedGroups>
            <!-- Most modules lack the test that a command names. -->
            <failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
            <argLine>${quick-jvm} ${tests.jvm-options} ${argLine}</argLine>
            <excludedEnvironmentVariables>${hiddenVariables}</excludedEnvironmentVariables>
            <systemPropertyVariables>
              <java.util.logging.config.file>${project.rootDirectory}/.mvn/test-logging.properties</java.util.logging.config.file>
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
          <configuration>
            <!-- Warnings are for contributors; see the profile "checks". -->
            <compilerArgs>
              <arg>-Xlint:none</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <!-- Its validator warns of keywords in its own schema; .mvn/jvm.config silences that. -->
          <groupId>org.cyclonedx</groupId>
          <artifactId>cyclonedx-maven-plugin</artifactId>
          <version>2.9.3</version>
          <executions>
            <execution>
              <id>bill-of-materials</id>
              <phase>prepare-package</phase>
              <goals>
                <goal>makeBom</goal>
              </goals>
            </execution>
          </executions>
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
              <include>.mvn/*.java</include>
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
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>hidden-variables</id>
            <phase>process-test-classes</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <skip>${skipTests}</skip>
              <target>
                <javac srcdir="${project.rootDirectory}/.mvn" destdir="${project.build.directory}" classpathref="maven.plugin.classpath" includeantruntime="false">
                  <classpath>
                    <fileset dir="${maven.home}/lib" includes="*.jar"/>
                  </classpath>
                </javac>
                <taskdef name="hidden-variables" classname="HiddenVariables" classpath="${project.build.directory}"/>
                <hidden-variables/>
              </target>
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
      <!-- The formatter, the compiler's warnings, Error Prone and NullAway. They take four fifths of
           a build's processor time, depend on one compiler's insides, and change no class file. -->
      <id>checks</id>
      <properties>
        <!-- InlineFormatString would put pages of SQL into the calls that fill them. -->
        <error-prone>-Xplugin:ErrorProne -Xep:InlineFormatString:OFF -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:JSpecifyMode=false -XepOpt:NullAway:ExcludedFieldAnnotations=picocli.CommandLine.Option,picocli.CommandLine.Parameters,picocli.CommandLine.Spec,picocli.CommandLine.Mixin ${error-prone.options}</error-prone>
      </properties>
      <build>
        <plugins>
          <plugin>
            <!-- The compiler would take classes of a build without checks for up to date. -->
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-clean-plugin</artifactId>
            <executions>
              <execution>
                <id>unchecked-classes</id>
                <phase>initialize</phase>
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
                        <include>test-classes/**/*.class</include>
                      </includes>
                    </fileset>
                  </filesets>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
            <executions>
              <execution>
                <phase>process-sources</phase>
                <goals>
                  <goal>check</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <!-- It runs in Maven's own JVM, which .mvn/jvm.config opens for Error Prone. -->
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <compilerArgs>
                <arg>-Xlint:all,-processing,-serial,-options,-removal,-classfile,-path</arg>
                <arg>-Werror</arg>
                <arg>-XDcompilePolicy=simple</arg>
                <arg>-XDshould-stop.ifError=FLOW</arg>
              </compilerArgs>
              <compilerArgument>${error-prone} -Xep:NullAway:ERROR</compilerArgument>
              <testCompilerArgument>${error-prone} -Xep:NullAway:OFF</testCompilerArgument>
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
        <tests.excluded>footprint | processor-time</tests.excluded>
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
                <!-- Its year would be that of Maven's fixed time for archives, 1980. -->
                <bottom/>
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
      </properties>
    </profile>
  </profiles>
</project>
