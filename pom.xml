<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>dev.usagetelemetry</groupId>
  <artifactId>usage-telemetry</artifactId>
  <version>1.0.0-rc.2</version>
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
    <module>collector/parent</module>
    <module>collector/core</module>
    <module>collector/backends</module>
    <module>collector/fleet</module>
    <module>collector</module>
    <module>agent-it</module>
  </modules>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- A fixed time in every archive entry, so that two builds of one commit are the same
         bytes. -->
    <project.build.outputTimestamp>2026-12-26T00:00:00Z</project.build.outputTimestamp>

    <byte-buddy.version>1.18.17</byte-buddy.version>
    <jackson.version>3.3.1</jackson.version>
    <picocli.version>4.7.7</picocli.version>
    <jose4j.version>0.9.7</jose4j.version>
    <jspecify.version>1.0.1</jspecify.version>
    <!-- Error Prone 2.43 and newer need JDK 21; we build with 17. -->
    <error-prone.version>2.42.0</error-prone.version>
    <!-- -DskipUnitTests still runs the integration tests; -DskipTests skips all tests. -->
    <skipTests>false</skipTests>
    <skipUnitTests>${skipTests}</skipUnitTests>
    <!-- Profiles that run only a part of agent-it skip the collector's tests. -->
    <skipCollectorTests>${skipTests}</skipCollectorTests>
    <!-- mvn verify runs what needs a JDK and Maven alone and is quick; mvn verify -Pfull runs the
         tests that are tagged "full". -->
    <tests.groups/>
    <tests.excluded>full | footprint | processor-time</tests.excluded>
    <!-- For JVMs that end within a minute. The optimizing compiler costs them more than it saves:
         compiling the agent took 84 s of processor time with it and takes 40 without, its unit
         tests 90 and 54. -->
    <quick-jvm>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC</quick-jvm>
    <!-- -DargLine=... adds JVM options. -->
    <argLine/>
    <!-- A module's own options. -->
    <error-prone.options/>
    <nullaway.version>0.12.10</nullaway.version>
    <google-java-format.version>1.28.0</google-java-format.version>

    <junit.version>6.1.3</junit.version>
    <assertj.version>3.27.7</assertj.version>
    <!-- 1.10 and newer print a message of their own into the output of every test. -->
    <jqwik.version>1.9.3</jqwik.version>
    <awaitility.version>4.4.0</awaitility.version>
    <wiremock.version>3.13.2</wiremock.version>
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
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.1.4</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.1.4</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-site-plugin</artifactId>
          <version>3.21.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.3.1</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.4.2</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-antrun-plugin</artifactId>
          <version>3.1.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.8.1</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.5.4</version>
          <configuration>
            <skipTests>${skipUnitTests}</skipTests>
            <groups>${tests.groups}</groups>
            <excludedGroups>${tests.excluded}</excludedGroups>
            <!-- -Dit.test=NameIT: the other modules have no such test. -->
            <failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
            <trimStackTrace>false</trimStackTrace>
            <argLine>${quick-jvm} ${argLine}</argLine>
            <forkCount>2</forkCount>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>3.5.4</version>
          <configuration>
            <groups>${tests.groups}</groups>
            <excludedGroups>${tests.excluded}</excludedGroups>
            <!-- -Dit.test=NameIT: the other modules have no such test. -->
            <failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
            <trimStackTrace>false</trimStackTrace>
            <argLine>${quick-jvm} ${argLine}</argLine>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>3.5.1</version>
        </plugin>
        <plugin>
          <groupId>io.github.git-commit-id</groupId>
          <artifactId>git-commit-id-maven-plugin</artifactId>
          <version>9.0.2</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.14.1</version>
          <executions>
            <execution>
              <!-- Tests are checked for bugs, but not for null safety: without NullAway. -->
              <id>default-testCompile</id>
              <configuration>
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
            <release>17</release>
            <fork>true</fork>
            <compilerArgs>
              <arg>-Xlint:all,-processing,-serial,-options,-removal,-classfile,-path</arg>
              <arg>-Werror</arg>
              <arg>-J-XX:TieredStopAtLevel=1</arg>
              <arg>-J-XX:+UseSerialGC</arg>
              <arg>-XDcompilePolicy=simple</arg>
              <arg>--should-stop=ifError=FLOW</arg>
              <arg>-Xplugin:ErrorProne -XepIgnoreUnknownCheckNames -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:JSpecifyMode=false -XepOpt:NullAway:ExcludedFieldAnnotations=picocli.CommandLine.Option,picocli.CommandLine.Parameters,picocli.CommandLine.Spec,picocli.CommandLine.Mixin ${error-prone.options}</arg>
              <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED</arg>
              <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED</arg>
              <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.main=ALL-UNNAMED</arg>
              <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.model=ALL-UNNAMED</arg>
              <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED</arg>
              <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.processing=ALL-UNNAMED</arg>
              <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED</arg>
              <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED</arg>
              <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED</arg>
              <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.comp=ALL-UNNAMED</arg>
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
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>2.46.1</version>
        <configuration>
          <java>
            <includes>
              <include>src/*/java/**/*.java</include>
              <include>src/dispatcher/**/*.java</include>
              <include>src/test/clients/**/*.java</include>
              <include>servers/*/test/*.java</include>
              <include>servers/*/programs/*.java</include>
            </includes>
            <googleJavaFormat>
              <version>${google-java-format.version}</version>
            </googleJavaFormat>
            <removeUnusedImports/>
          </java>
        </configuration>
        <executions>
          <execution>
            <goals>
              <goal>check</goal>
            </goals>
            <phase>process-sources</phase>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.6.2</version>
        <executions>
          <execution>
            <id>the-house-rules</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireJavaVersion>
                  <version>[17,)</version>
                </requireJavaVersion>
                <requireMavenVersion>
                  <version>[3.8.0,)</version>
                </requireMavenVersion>
                <dependencyConvergence/>
                <requirePluginVersions/>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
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
              </configuration>
            </plugin>
            <plugin>
              <groupId>org.codehaus.mojo</groupId>
              <artifactId>flatten-maven-plugin</artifactId>
              <version>1.8.0</version>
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
      <!-- The agent's cost for each real server. -->
      <id>footprints</id>
      <properties>
        <skipCollectorTests>true</skipCollectorTests>
        <skipUnitTests>true</skipUnitTests>
      </properties>
    </profile>
    <profile>
      <!-- The processor time of a start, with nothing else running. -->
      <id>processor-time</id>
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
      <!-- A measurement, so nothing else runs. -->
      <id>benchmark</id>
      <properties>
        <skipTests>true</skipTests>
      </properties>
    </profile>
    <profile>
      <!-- Another measurement. -->
      <id>readings</id>
      <properties>
        <skipTests>true</skipTests>
      </properties>
    </profile>
    <profile>
      <!-- And a third. -->
      <id>counters</id>
      <properties>
        <skipTests>true</skipTests>
      </properties>
    </profile>
    <profile>
      <!-- A report for writers. -->
      <id>prose</id>
      <properties>
        <skipTests>true</skipTests>
      </properties>
    </profile>
    <profile>
      <!-- The demo is for people to watch; another command runs the tests. -->
      <id>demo</id>
      <properties>
        <skipTests>true</skipTests>
      </properties>
    </profile>
  </profiles>
</project>
