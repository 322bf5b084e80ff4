<!-- Each test chooses its root logger: LoggingFramework replaces the words between at signs. -->
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="FILE" class="ch.qos.logback.core.FileAppender">
    <file>@folder@/server.log</file>
    <encoder><pattern>%logger|%msg%n</pattern></encoder>
  </appender>
  <appender name="WARNINGS" class="ch.qos.logback.core.FileAppender">
    <file>@folder@/warnings.log</file>
    <filter class="ch.qos.logback.classic.filter.ThresholdFilter"><level>WARN</level></filter>
    <encoder><pattern>%msg%n</pattern></encoder>
  </appender>
  <appender name="CUT_AT_20" class="ch.qos.logback.core.FileAppender">
    <file>@folder@/cut.log</file>
    <encoder><pattern>%-5.20m%n</pattern></encoder>
  </appender>
  <appender name="CUT_AT_200" class="ch.qos.logback.core.FileAppender">
    <file>@folder@/cut-at-200.log</file>
    <encoder><pattern>%-5.200m%n</pattern></encoder>
  </appender>
  <appender name="CONSOLE" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder><pattern>%msg%n</pattern></encoder>
  </appender>
  <appender name="ASYNC" class="ch.qos.logback.classic.AsyncAppender">
    <appender-ref ref="FILE"/>
  </appender>
  <appender name="ASYNC_CONSOLE" class="ch.qos.logback.classic.AsyncAppender">
    <appender-ref ref="CONSOLE"/>
  </appender>
  <appender name="ASYNC_DISCARDING" class="ch.qos.logback.classic.AsyncAppender">
    <queueSize>256</queueSize>
    <discardingThreshold>1000</discardingThreshold>
    <appender-ref ref="FILE"/>
  </appender>
  <appender name="ASYNC_NOTHING" class="ch.qos.logback.classic.AsyncAppender"/>
  <appender name="BUFFERED" class="ch.qos.logback.core.FileAppender">
    <file>@folder@/buffered.log</file>
    <immediateFlush>false</immediateFlush>
    <encoder><pattern>%msg%n</pattern></encoder>
  </appender>
  <appender name="ASYNC_BUFFERED" class="ch.qos.logback.classic.AsyncAppender">
    <appender-ref ref="BUFFERED"/>
  </appender>
  <logger name="alone" additivity="false"/>
  <root level="@level@">@root@</root>
</configuration>
