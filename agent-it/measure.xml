<?xml version="1.0" encoding="UTF-8"?>
<!-- A target for each value of mvn verify -Dmeasure=NAME. The tests with that tag have run before. -->
<project name="measure">
  <property name="it.agent" location="../agent/target/usage-telemetry-agent.jar"/>
  <property name="it.target" value="${project.build.directory}"/>
  <property name="it.module" value="${basedir}"/>

  <macrodef name="run">
    <attribute name="main"/>
    <sequential>
      <java classname="dev.usagetelemetry.it.@{main}" classpathref="maven.test.classpath" fork="true" failonerror="true">
        <syspropertyset>
          <propertyref prefix="it."/>
          <propertyref prefix="${measure}."/>
        </syspropertyset>
      </java>
    </sequential>
  </macrodef>

  <macrodef name="jmh">
    <attribute name="benchmark"/>
    <attribute name="classes" default="${it.target}/@{benchmark}"/>
    <attribute name="with" default="@{classes}"/>
    <element name="arguments" implicit="true" optional="true"/>
    <sequential>
      <path id="jmh">
        <pathelement location="@{classes}"/>
        <pathelement location="@{with}"/>
        <path refid="maven.test.classpath"/>
      </path>
      <mkdir dir="@{classes}"/>
      <javac srcdir="src/jmh/java" includes="**/@{benchmark}.java" destdir="@{classes}" classpathref="jmh" release="17" includeantruntime="false">
        <!-- JMH generates its classes with an annotation processor, which javac runs only on request. -->
        <compilerarg value="-proc:full"/>
      </javac>
      <java classname="dev.usagetelemetry.it.jmh.@{benchmark}" classpathref="jmh" fork="true" failonerror="true">
        <syspropertyset>
          <propertyref prefix="it."/>
        </syspropertyset>
        <arguments/>
      </java>
    </sequential>
  </macrodef>

  <!-- The tests of FootprintIT are all of it. -->
  <target name="processor-time"/>

  <target name="footprint">
    <run main="cost.ServerTable"/>
  </target>

  <target name="message">
    <run main="benchmark.MessageCost"/>
  </target>

  <!-- -Dbenchmark.minutes=45; -Dbenchmark.only=tomcat,ours,17 limits the comparison (Selection). -->
  <target name="benchmark">
    <run main="benchmark.Benchmark"/>
  </target>

  <!-- The only place in this module that uses the agent's classes instead of its jar. -->
  <target name="readings">
    <jmh benchmark="ReadingBenchmark" with="../agent/runtime/target/classes"/>
  </target>

  <target name="counters">
    <property name="counters.starts" value="4"/>
    <!-- The jar comes first, since the tests' class path has another copy of its Premain. -->
    <jmh benchmark="CounterBenchmark" with="${it.agent}">
      <arg value="${it.agent}"/>
    </jmh>
    <run main="benchmark.CounterThroughput"/>
  </target>
</project>
