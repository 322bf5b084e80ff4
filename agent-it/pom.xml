<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.usagetelemetry</groupId>
    <artifactId>usage-telemetry</artifactId>
    <version>1.10.0</version>
  </parent>

  <artifactId>usage-telemetry-agent-it</artifactId>
  <name>Usage Telemetry Agent: real servers</name>

  <!--
    Main sources: programs that know nothing of the agent and run in separate JVMs. Test sources:
    the tests, and the harness that starts these programs and real servers.
  -->
  <properties>
    <jmh.version>1.37</jmh.version>
    <!-- The stand-in store has private fields that only the agent reads. -->
    <error-prone.options>-Xep:UnusedVariable:OFF -Xep:UnusedMethod:OFF -Xep:DoNotCallSuggester:OFF</error-prone.options>
    <!-- The JDK of the forked JVMs: -Dit.jdk=HOME, or the number of an installed one. -->
    <it.jdk>${java.home}</it.jdk>
    <!-- The JDKs before 17 that OldJavaIT and OldJavaServersIT run on. -->
    <it.old-jdks>8,11</it.old-jdks>
    <!-- Short enough for a newcomer: the agent, a stand-in server, Kafka, Tomcat. -->
    <it.tests>dev/usagetelemetry/it/*IT.java</it.tests>
    <!-- Whether -Pservers runs every version of a server, not only the newest. -->
    <it.all-versions>false</it.all-versions>
    <!-- Whether to rewrite the pages in docs/servers instead of comparing them. -->
    <it.write-pages>false</it.write-pages>
    <!-- A test mostly waits for a server: with two forks, two processors were idle for two fifths
         of the time. -->
    <it.forks>4</it.forks>
    <!-- For downloads. JavaCommand hides them from every other process. -->
    <tests.kept-variables>(?i).*_proxy</tests.kept-variables>
    <kafka-clients.version>4.4.0</kafka-clients.version>
    <tomcat.version>11.0.30</tomcat.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <!-- Only for the build order, in the profiles whose tests start the collector's jar. -->
        <groupId>dev.usagetelemetry</groupId>
        <artifactId>usage-telemetry-collector</artifactId>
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
  </dependencyManagement>

  <dependencies>
    <dependency>
      <!-- Only for the build order: the tests use the jars of the plug-in and the agent. -->
      <groupId>dev.usagetelemetry</groupId>
      <artifactId>usage-telemetry-maven-plugin</artifactId>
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
    <dependency>
      <!-- RenamedMembersIT runs check hundreds of times, and so reads the class files only once. -->
      <groupId>dev.usagetelemetry</groupId>
      <artifactId>usage-telemetry-tools</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- For one of the example agents. -->
      <groupId>net.bytebuddy</groupId>
      <artifactId>byte-buddy</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <!-- The embedded Tomcat is compiled with this version; the test sets the one that it runs
           with. -->
      <groupId>org.apache.tomcat.embed</groupId>
      <artifactId>tomcat-embed-core</artifactId>
      <version>${tomcat.version}</version>
      <scope>provided</scope>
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
      <!-- This form hides WireMock's own Jetty and Jackson 2. -->
      <groupId>org.wiremock</groupId>
      <artifactId>wiremock-standalone</artifactId>
      <version>3.13.3</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Signs the tokens for a Kafka with OAuth. -->
      <groupId>org.bitbucket.b_c</groupId>
      <artifactId>jose4j</artifactId>
      <version>${jose4j.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Without this, Kafka's client says that it has no logging. -->
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-nop</artifactId>
      <version>2.0.20</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-clients</artifactId>
      <version>${kafka-clients.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <finalName>event-store</finalName>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <!-- The starter and the tests of each server are in its folder. The demo is here for
                 Error Prone. -->
            <id>default-testCompile</id>
            <configuration>
              <compileSourceRoots>
                <compileSourceRoot>${project.build.testSourceDirectory}</compileSourceRoot>
                <compileSourceRoot>${project.basedir}/../servers</compileSourceRoot>
                <compileSourceRoot>${project.basedir}/src/demo/java</compileSourceRoot>
              </compileSourceRoots>
              <testIncludes>
                <include>dev/**/*.java</include>
                <include>*/test/*.java</include>
              </testIncludes>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <!-- A server product as its vendor would ship it. -->
            <id>default-jar</id>
            <configuration>
              <includes>
                <include>com/example/eventstore/**</include>
              </includes>
              <archive>
                <addMavenDescriptor>false</addMavenDescriptor>
                <manifest>
                  <mainClass>com.example.eventstore.Main</mainClass>
                </manifest>
                <manifestEntries>
                  <Implementation-Title>Example Event Store</Implementation-Title>
                  <Implementation-Version>23.10.0.0</Implementation-Version>
                  <Build-Tag>oss-v23.10.0</Build-Tag>
                </manifestEntries>
              </archive>
            </configuration>
          </execution>
          <execution>
            <!-- Small example programs and agents. -->
            <id>programs</id>
            <goals>
              <goal>jar</goal>
            </goals>
            <configuration>
              <classifier>programs</classifier>
              <includes>
                <include>com/example/program/**</include>
              </includes>
              <archive>
                <addMavenDescriptor>false</addMavenDescriptor>
              </archive>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <includes>
            <include>${it.tests}</include>
          </includes>
          <!-- The longest tests are late in the alphabet or in its middle, so the forks end
               together. -->
          <runOrder>reversealphabetical</runOrder>
          <forkCount>${it.forks}</forkCount>
          <!-- Uses the compiled classes, to keep the two jars above off the tests' class path. -->
          <classesDirectory>${project.build.outputDirectory}</classesDirectory>
          <!-- These can name a proxy or its certificate, so downloads get them back (Surroundings). -->
          <environmentVariables>
            <JAVA_TOOL_OPTIONS_FOR_DOWNLOADS>${env.JAVA_TOOL_OPTIONS}</JAVA_TOOL_OPTIONS_FOR_DOWNLOADS>
            <JDK_JAVA_OPTIONS_FOR_DOWNLOADS>${env.JDK_JAVA_OPTIONS}</JDK_JAVA_OPTIONS_FOR_DOWNLOADS>
            <_JAVA_OPTIONS_FOR_DOWNLOADS>${env._JAVA_OPTIONS}</_JAVA_OPTIONS_FOR_DOWNLOADS>
          </environmentVariables>
          <systemPropertyVariables>
            <it.agent>${project.basedir}/../agent/target/usage-telemetry-agent.jar</it.agent>
            <it.target>${project.build.directory}</it.target>
            <it.module>${project.basedir}</it.module>
            <it.jdk>${it.jdk}</it.jdk>
            <it.old-jdks>${it.old-jdks}</it.old-jdks>
            <it.write-pages>${it.write-pages}</it.write-pages>
            <it.all-versions>${it.all-versions}</it.all-versions>
            <it.maven.home>${maven.home}</it.maven.home>
            <it.maven.repository>${settings.localRepository}</it.maven.repository>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- These tests start the collector's jar, as do those of the servers and the demo, so they
           wait for its build. Those of a plain mvn verify run beside it. -->
      <id>full</id>
      <dependencies>
        <dependency>
          <groupId>dev.usagetelemetry</groupId>
          <artifactId>usage-telemetry-collector</artifactId>
          <type>pom</type>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <!-- mvn verify -Pservers: every server with a profile. -->
      <id>servers</id>
      <dependencies>
        <dependency>
          <groupId>dev.usagetelemetry</groupId>
          <artifactId>usage-telemetry-collector</artifactId>
          <type>pom</type>
        </dependency>
      </dependencies>
      <properties>
        <it.tests>dev/usagetelemetry/it/server/*IT.java</it.tests>
        <!-- Old releases fail on 25, as Hadoop's do. A server's versions.txt can name a second JDK. -->
        <it.jdk>17</it.jdk>
        <!-- These servers are larger, and some may take a minute to start. -->
        <it.forks>2</it.forks>
      </properties>
    </profile>
    <profile>
      <!-- mvn verify -Pservers,server-pages: writes the manual's pages from the folders of the servers. -->
      <id>server-pages</id>
      <properties>
        <it.tests>**/ProfileVersionsIT.java,**/ServerPagesIT.java,**/UnseenValuesPageIT.java</it.tests>
        <it.write-pages>true</it.write-pages>
        <tests.excluded/>
        <!-- The pages need what ProfileVersionsIT writes. -->
        <it.forks>1</it.forks>
      </properties>
    </profile>
    <profile>
      <!-- mvn verify -Pservers -Pall-versions: each server in all listed versions. -->
      <id>all-versions</id>
      <properties>
        <it.all-versions>true</it.all-versions>
      </properties>
    </profile>
    <profile>
      <!-- mvn verify -Pfaults: every fault around the agent, by name. -->
      <id>faults</id>
      <properties>
        <it.tests>dev/usagetelemetry/it/fault/*IT.java</it.tests>
        <!-- Some faults need what 25 no longer has, such as a SecurityManager. Others name 25. -->
        <it.jdk>17</it.jdk>
        <it.forks>2</it.forks>
      </properties>
    </profile>
    <profile>
      <!-- mvn verify -Dmeasure=NAME: the tests with that tag, then that target of measure.xml. -->
      <id>measure</id>
      <activation>
        <property>
          <name>measure</name>
        </property>
      </activation>
      <properties>
        <it.tests>**/*IT.java</it.tests>
        <!-- The measured servers are those of the profile "servers". -->
        <it.jdk>17</it.jdk>
      </properties>
      <dependencies>
        <dependency>
          <groupId>org.openjdk.jmh</groupId>
          <artifactId>jmh-generator-annprocess</artifactId>
          <version>${jmh.version}</version>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.micrometer</groupId>
          <artifactId>micrometer-core</artifactId>
          <version>1.18.1</version>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.opentelemetry</groupId>
          <artifactId>opentelemetry-sdk-testing</artifactId>
          <version>1.69.1</version>
          <scope>test</scope>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>measure</id>
                <!-- Comes before failsafe's verify, which ends the build if a test has failed. -->
                <phase>post-integration-test</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <target>
                    <property name="it.maven.home" value="${maven.home}"/>
                    <property name="it.maven.repository" value="${settings.localRepository}"/>
                    <ant antfile="${project.basedir}/measure.xml" target="${measure}" inheritRefs="true"/>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- mvn -Pdemo verify: a real broker with the agent, to look at. -->
      <id>demo</id>
      <dependencies>
        <dependency>
          <groupId>dev.usagetelemetry</groupId>
          <artifactId>usage-telemetry-collector</artifactId>
          <type>pom</type>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <!-- Compiles no tests: javac finds the few classes that start processes by their names. -->
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>compile-the-demo</id>
                <phase>package</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <target>
                    <delete dir="${project.build.directory}/demo-classes"/>
                    <mkdir dir="${project.build.directory}/demo-classes"/>
                    <javac srcdir="src/demo/java:../servers/kafka/test" excludes="*IT.java" sourcepath="src/test/java" destdir="${project.build.directory}/demo-classes" classpathref="maven.test.classpath" encoding="UTF-8" debug="true" includeantruntime="false">
                      <compilerarg line="-proc:none -Xprefer:source"/>
                    </javac>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>demo</id>
                <phase>verify</phase>
                <goals>
                  <goal>java</goal>
                </goals>
                <configuration>
                  <mainClass>dev.usagetelemetry.it.demo.Demo</mainClass>
                  <classpathScope>test</classpathScope>
                  <!-- An earlier build may have left older copies of the demo's helpers there. -->
                  <addOutputToClasspath>false</addOutputToClasspath>
                  <additionalClasspathElements>
                    <element>${project.build.directory}/demo-classes</element>
                  </additionalClasspathElements>
                  <cleanupDaemonThreads>false</cleanupDaemonThreads>
                  <systemProperties>
                    <systemProperty>
                      <key>duckdb.missing</key>
                      <value>${duckdb.missing}</value>
                    </systemProperty>
                    <systemProperty>
                      <key>it.agent</key>
                      <value>${project.basedir}/../agent/target/usage-telemetry-agent.jar</value>
                    </systemProperty>
                    <systemProperty>
                      <key>it.module</key>
                      <value>${project.basedir}</value>
                    </systemProperty>
                    <systemProperty>
                      <key>it.target</key>
                      <value>${project.build.directory}</value>
                    </systemProperty>
                    <systemProperty>
                      <key>it.jdk</key>
                      <value>${it.jdk}</value>
                    </systemProperty>
                    <systemProperty>
                      <key>it.maven.home</key>
                      <value>${maven.home}</value>
                    </systemProperty>
                    <systemProperty>
                      <key>it.maven.repository</key>
                      <value>${settings.localRepository}</value>
                    </systemProperty>
                  </systemProperties>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
