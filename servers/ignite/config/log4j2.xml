<!-- As in the distribution: everything to a file. -->
<Configuration>
  <Appenders>
    <File name="FILE" fileName="${sys:server.log}">
      <PatternLayout pattern="[%d{ISO8601}][%-5p][%t][%c{1}] %m%n"/>
    </File>
  </Appenders>
  <Loggers>
    <Root level="INFO">
      <AppenderRef ref="FILE"/>
    </Root>
  </Loggers>
</Configuration>
