<!-- As in the distribution: everything to server.log and to standard output. -->
<Configuration>
  <Appenders>
    <File name="FILE" fileName="${sys:server.log}">
      <PatternLayout pattern="%d{yyyy-MM-dd HH:mm:ss,SSS} (%t) %-5p [%c] %m%throwable%n"/>
    </File>
    <Console name="STDOUT">
      <PatternLayout pattern="%d{HH:mm:ss,SSS} %-5p (%t) [%c] %m%throwable%n"/>
    </Console>
  </Appenders>
  <Loggers>
    <Root level="INFO">
      <AppenderRef ref="FILE"/>
      <AppenderRef ref="STDOUT"/>
    </Root>
  </Loggers>
</Configuration>
