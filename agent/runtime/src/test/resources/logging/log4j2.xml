<!-- Each test chooses its root logger: LoggingFramework replaces the words between at signs. -->
<Configuration status="OFF">
  <ThresholdFilter level="${sys:least.level:-ALL}"/>
  <Appenders>
    <File name="FILE" fileName="@folder@/server.log" append="false">
      <PatternLayout pattern="%c|%m%n"/>
    </File>
    <File name="WARNINGS" fileName="@folder@/warnings.log">
      <PatternLayout pattern="%m%n"/>
      <ThresholdFilter level="WARN"/>
    </File>
    <File name="MARKED_WARNINGS" fileName="@folder@/marked.log">
      <Filters><MarkerFilter/><ThresholdFilter level="WARN"/></Filters>
    </File>
    <File name="CUT_AT_20" fileName="@folder@/cut20.log"><PatternLayout pattern="%-5.20m%n"/></File>
    <File name="CUT_AT_200" fileName="@folder@/cut200.log">
      <PatternLayout pattern="%-5.200m%n"/>
    </File>
    <File name="DEVICE" fileName="@device@"/>
    <File name="BUFFERED" fileName="@folder@/buffered.log" immediateFlush="false"/>
    <Async name="ASYNC_BUFFERED"><AppenderRef ref="BUFFERED"/></Async>
    <Null name="NOTHING"/>
    <Console name="CONSOLE" target="SYSTEM_ERR"><PatternLayout pattern="%m%n"/></Console>
    <Console name="FOLLOWING" target="SYSTEM_ERR" follow="true">
      <PatternLayout pattern="%m%n"/>
    </Console>
    <Async name="ASYNC"><AppenderRef ref="FILE"/></Async>
    <Async name="ASYNC_WARNINGS" blocking="true"><AppenderRef ref="FILE" level="warn"/></Async>
    <Failover name="FAILOVER" primary="FILE">
      <Failovers><AppenderRef ref="NOTHING"/></Failovers>
    </Failover>
    <Failover name="FAILOVER_FROM_NOTHING" primary="NOTHING">
      <Failovers><AppenderRef ref="FILE"/></Failovers>
    </Failover>
    <Failover name="FAILOVER_TO_NOTHING" primary="NOTHING">
      <Failovers><AppenderRef ref="NOTHING"/></Failovers>
    </Failover>
    <Rewrite name="REWRITE"><AppenderRef ref="FILE"/></Rewrite>
    <Rewrite name="REWRITE_NOTHING"><AppenderRef ref="NOTHING"/></Rewrite>
    <Routing name="ROUTING">
      <Routes pattern="$${ctx:r}"><Route ref="FILE"/></Routes>
    </Routing>
    <Routing name="ROUTING_OF_ANOTHER_KEY">
      <Routes pattern="$${ctx:r}"><Route ref="FILE" key="k"/></Routes>
    </Routing>
    <Routing name="ROUTING_TO_ITS_OWN">
      <Routes pattern="$${ctx:r}"><Route><Null name="OWN"/></Route></Routes>
    </Routing>
    <Routing name="ROUTING_TO_NOTHING">
      <Routes pattern="$${ctx:r}"><Route ref="NOTHING" key="k"/></Routes>
    </Routing>
  </Appenders>
  <Loggers>
    <Logger name="alone" additivity="false"/>
    <Root level="@level@">@root@</Root>
  </Loggers>
</Configuration>
