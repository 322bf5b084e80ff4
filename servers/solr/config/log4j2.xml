<?xml version="1.0" encoding="UTF-8"?>
<!-- As in the distribution: solr.log and the console. -->
<Configuration>
  <Appenders>
    <Console name="STDOUT" target="SYSTEM_OUT">
      <PatternLayout pattern="%maxLen{%d{yyyy-MM-dd HH:mm:ss.SSS} %-5p (%t) [%notEmpty{c:%X{collection}}] %c{1.} %m%notEmpty{ =>%ex{short}}}{10240}%n"/>
    </Console>
    <File name="File" fileName="${sys:solr.log.dir}/solr.log">
      <PatternLayout pattern="%maxLen{%d{yyyy-MM-dd HH:mm:ss.SSS} %-5p (%t) [%notEmpty{c:%X{collection}}] %c{1.} %m%notEmpty{ =>%ex{short}}}{10240}%n"/>
    </File>
  </Appenders>
  <Loggers>
    <Root level="info">
      <AppenderRef ref="STDOUT"/>
      <AppenderRef ref="File"/>
    </Root>
  </Loggers>
</Configuration>
