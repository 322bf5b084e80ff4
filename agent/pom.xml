<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.usagetelemetry</groupId>
    <artifactId>usage-telemetry</artifactId>
    <version>1.10.0</version>
  </parent>

  <artifactId>usage-telemetry-agent</artifactId>
  <name>Usage Telemetry Agent</name>
  <description>Honest usage telemetry for any JVM server, from one jar and with no change to the server.</description>

  <!-- Assembles the one jar from runtime and tools; see jar-layout.xml. -->

  <!-- Maven Central requires these three. Who publishes supplies them; see contributing/releasing.md. -->
  <url>${release.url}</url>
  <developers>
    <developer>
      <name>${release.developer}</name>
    </developer>
  </developers>
  <scm>
    <connection>scm:git:${release.scm}</connection>
    <url>${release.scm}</url>
  </scm>

  <dependencies>
    <dependency>
      <groupId>dev.usagetelemetry</groupId>
      <artifactId>usage-telemetry-runtime</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.usagetelemetry</groupId>
      <artifactId>usage-telemetry-tools</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <!-- A step of the layout; not in the jar. -->
      <groupId>dev.usagetelemetry</groupId>
      <artifactId>usage-telemetry-lowering</artifactId>
      <version>${project.version}</version>
      <scope>provided</scope>
    </dependency>

    <!-- For the runtime's tests, which run here once more. -->
    <dependency>
      <groupId>com.google.guava</groupId>
      <artifactId>guava</artifactId>
      <version>${guava.version}</version>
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
  </dependencies>

  <build>
    <!-- Has no version, so that commands can name the jar; the manifest has it. -->
    <finalName>usage-telemetry-agent</finalName>
    <resources>
      <resource>
        <!-- For the layout. If this module had no folder of classes, the compiler would warn. -->
        <directory>${project.rootDirectory}</directory>
        <includes>
          <include>LICENSE</include>
        </includes>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <!-- The bill of materials, for scanners that look for known vulnerabilities. Comes before
             the layout, which puts it into the jar. -->
        <groupId>org.cyclonedx</groupId>
        <artifactId>cyclonedx-maven-plugin</artifactId>
        <configuration>
          <outputName>usage-telemetry-agent.cdx</outputName>
        </configuration>
      </plugin>
      <plugin>
        <!-- Lays out the jar: entry unchanged, everything else below agent/ as .classdata. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>lay-out-the-jar</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <skip>${skipBuild}</skip>
              <target>
                <ant antfile="${project.basedir}/jar-layout.xml"/>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- Chooses the runtime's tests that run again on the lowered classes. Surefire's
                 includes cannot do that, since -Dtest replaces them. -->
            <id>choose-tests-for-lowered-classes</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <skip>${skipUnitTests}</skip>
              <target>
                <sync todir="${project.build.directory}/chosen-tests" overwrite="true">
                  <!-- All helper classes and resources, since the chosen tests can use any of them. -->
                  <fileset dir="runtime/target/test-classes" excludes="**/*Test.class **/*Test$*.class"/>
                  <fileset dir="runtime/target/test-classes">
                    <include name="**/ClassVersionTest*"/>
                    <include name="**/reflect/*"/>
                    <include name="**/classpath/*"/>
                    <include name="**/capture/*"/>
                    <include name="**/count/*"/>
                    <include name="**/framework/*"/>
                    <include name="**/expression/*"/>
                    <include name="**/machine/*"/>
                    <include name="**/report/*"/>
                    <include name="**/settings/*"/>
                    <include name="**/consent/*"/>
                    <include name="**/notice/*"/>
                    <include name="**/wiring/*"/>
                    <!-- Slow, and about OSHI and a simulated fleet. -->
                    <exclude name="**/OshiTest*"/>
                    <exclude name="**/FleetPrivacyTest*"/>
                    <!-- Counts loaded classes, and the backports are some more. -->
                    <exclude name="**/SettingsCostTest*"/>
                  </fileset>
                </sync>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <classesDirectory>${project.build.directory}/jar-layout</classesDirectory>
          <archive>
            <manifestFile>${project.build.directory}/MANIFEST.MF</manifestFile>
            <addMavenDescriptor>false</addMavenDescriptor>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <!-- Copies the chosen tests, so that they can run on the lowered classes below. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>tests-for-lowered-classes</id>
            <phase>pre-integration-test</phase>
            <goals>
              <goal>java</goal>
            </goals>
            <configuration>
              <skip>${skipUnitTests}</skip>
              <mainClass>dev.usagetelemetry.lowering.Callers</mainClass>
              <classpathScope>compile</classpathScope>
              <arguments>
                <argument>${project.build.directory}/chosen-tests</argument>
                <argument>${project.build.directory}/lowered-tests</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <executions>
          <execution>
            <!-- The tests of readings, gate and consent, with the jar's copy for Java 8 at the front
                 of the class path. Its backports run on any JDK. -->
            <id>lowered-classes</id>
            <phase>integration-test</phase>
            <goals>
              <goal>test</goal>
            </goals>
            <configuration>
              <classesDirectory>${project.build.directory}/lowered-classes</classesDirectory>
              <testClassesDirectory>${project.build.directory}/lowered-tests</testClassesDirectory>
              <workingDirectory>${project.basedir}/runtime</workingDirectory>
              <reportsDirectory>${project.build.directory}/lowered-reports</reportsDirectory>
              <includes>
                <include>**/*Test.java</include>
              </includes>
              <systemPropertyVariables>
                <classes.release>8</classes.release>
              </systemPropertyVariables>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <classesDirectory>${project.build.outputDirectory}</classesDirectory>
          <systemPropertyVariables>
            <agent.jar>${project.build.directory}/${project.build.finalName}.jar</agent.jar>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- The files that Maven Central requires, signed with your key; see contributing/releasing.md. -->
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <id>what-the-publisher-supplies</id>
                <goals>
                  <goal>enforce</goal>
                </goals>
                <configuration>
                  <rules>
                    <requireProperty><property>release.url</property></requireProperty>
                    <requireProperty><property>release.scm</property></requireProperty>
                    <requireProperty><property>release.developer</property></requireProperty>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <!-- A manual page for each command, from its own options. -->
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>describe-the-commands</id>
                <!-- Comes a phase before manual-and-sources, which edits the pages. -->
                <phase>process-classes</phase>
                <goals>
                  <goal>java</goal>
                </goals>
                <configuration>
                  <mainClass>picocli.codegen.docgen.manpage.ManPageGenerator</mainClass>
                  <includePluginDependencies>true</includePluginDependencies>
                  <arguments>
                    <argument>--outdir</argument>
                    <argument>${project.build.directory}/manual</argument>
                    <argument>dev.usagetelemetry.cli.Commands</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
            <dependencies>
              <dependency>
                <groupId>info.picocli</groupId>
                <artifactId>picocli-codegen</artifactId>
                <version>${picocli.version}</version>
              </dependency>
            </dependencies>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>manual-and-sources</id>
                <phase>prepare-package</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <target>
                    <!-- Options begin with two dashes, which AsciiDoc turns into one long dash. -->
                    <replace dir="${project.build.directory}/manual" token=" -- " value=" \-- "/>
                    <!-- AsciiDoc takes square brackets before an underscore for the name of a style. -->
                    <replace dir="${project.build.directory}/manual" token="[@VERSION]_" value="{startsb}@VERSION{endsb}_"/>
                    <copy todir="${project.build.directory}/sources">
                      <fileset dir="runtime/src/main/java"/>
                      <fileset dir="runtime/src/shared/java"/>
                      <fileset dir="runtime/src/stubs/java"/>
                      <fileset dir="runtime/target/classes" excludes="**/*.class"/>
                      <fileset dir="runtime/src/dispatcher/java"/>
                      <fileset dir="runtime/target/generated-sources/entry"/>
                      <fileset dir="tools/src/main/java"/>
                      <fileset dir="tools/src/main/resources"/>
                    </copy>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.asciidoctor</groupId>
            <artifactId>asciidoctor-maven-plugin</artifactId>
            <version>3.3.0</version>
            <executions>
              <execution>
                <id>manual-pages</id>
                <phase>prepare-package</phase>
                <goals>
                  <goal>process-asciidoc</goal>
                </goals>
                <configuration>
                  <sourceDirectory>${project.build.directory}/manual</sourceDirectory>
                  <outputDirectory>${project.build.directory}/man</outputDirectory>
                  <backend>manpage</backend>
                  <attributes>
                    <manmanual>${project.name}</manmanual>
                    <mansource>${project.version}</mansource>
                    <!-- The date of the build would make each build different. -->
                    <docdate/>
                  </attributes>
                  <logHandler>
                    <failIf>
                      <severity>WARN</severity>
                    </failIf>
                  </logHandler>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-jar-plugin</artifactId>
            <executions>
              <execution>
                <id>manual-pages</id>
                <goals>
                  <goal>jar</goal>
                </goals>
                <configuration>
                  <classesDirectory>${project.build.directory}/man</classesDirectory>
                  <classifier>man</classifier>
                </configuration>
              </execution>
              <execution>
                <id>sources</id>
                <goals>
                  <goal>jar</goal>
                </goals>
                <configuration>
                  <classesDirectory>${project.build.directory}/sources</classesDirectory>
                  <classifier>sources</classifier>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-javadoc-plugin</artifactId>
            <configuration>
              <sourcepath>${project.build.directory}/sources</sourcepath>
              <sourceFileIncludes>
                <sourceFileInclude>dev/**/*.java</sourceFileInclude>
              </sourceFileIncludes>
            </configuration>
          </plugin>
          <plugin>
            <!-- The bill of materials, also as a file next to the jar. -->
            <groupId>org.cyclonedx</groupId>
            <artifactId>cyclonedx-maven-plugin</artifactId>
            <configuration>
              <skipAttach>false</skipAttach>
            </configuration>
          </plugin>
          <plugin>
            <!-- The libraries are in the jar: a project that depends on it must not get them again. -->
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>flatten-maven-plugin</artifactId>
            <configuration>
              <pomElements>
                <dependencies>remove</dependencies>
              </pomElements>
            </configuration>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-gpg-plugin</artifactId>
          </plugin>
          <plugin>
            <groupId>org.sonatype.central</groupId>
            <artifactId>central-publishing-maven-plugin</artifactId>
            <extensions>true</extensions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
