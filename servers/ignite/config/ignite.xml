<beans xmlns="http://www.springframework.org/schema/beans"
    xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://www.springframework.org/schema/beans
        http://www.springframework.org/schema/beans/spring-beans.xsd">
  <bean class="org.springframework.beans.factory.config.PropertyOverrideConfigurer">
    <property name="properties"><value>${settings}</value></property>
  </bean>
  <bean id="node" class="org.apache.ignite.configuration.IgniteConfiguration">
    <property name="igniteInstanceName" value="PLANTED-instance"/>
    <property name="consistentId" value="PLANTED-node-${discovery}"/>
    <property name="localHost" value="127.0.0.1"/>
    <property name="workDirectory" value="${directory}/PLANTED-work"/>
    <property name="metricsLogFrequency" value="0"/>
    <property name="failureDetectionTimeout" value="3000"/>
    <property name="connectorConfiguration">
      <bean class="org.apache.ignite.configuration.ConnectorConfiguration">
        <property name="port" value="${rest}"/>
        <property name="portRange" value="0"/>
        <property name="sslFactory" ref="restKeys"/>
      </bean>
    </property>
    <property name="gridLogger">
      <bean class="org.apache.ignite.logger.log4j2.Log4J2Logger">
        <constructor-arg type="java.lang.String" value="${logging}"/>
      </bean>
    </property>
    <property name="dataStorageConfiguration" ref="storage"/>
    <property name="discoverySpi">
      <bean class="org.apache.ignite.spi.discovery.tcp.TcpDiscoverySpi">
        <property name="localPort" value="${discovery}"/>
        <property name="localPortRange" value="0"/>
        <property name="ipFinder">
          <bean class="org.apache.ignite.spi.discovery.tcp.ipfinder.vm.TcpDiscoveryVmIpFinder">
            <property name="addresses"><list>${nodes}</list></property>
          </bean>
        </property>
      </bean>
    </property>
    <property name="communicationSpi">
      <bean class="org.apache.ignite.spi.communication.tcp.TcpCommunicationSpi">
        <property name="localPort" value="${communication}"/>
        <property name="localPortRange" value="0"/>
      </bean>
    </property>
    <property name="clientConnectorConfiguration" ref="connector"/>
  </bean>
  <bean id="restKeys" class="org.apache.ignite.ssl.SslContextFactory"/>
  <bean id="storage" class="org.apache.ignite.configuration.DataStorageConfiguration">
    <property name="defaultDataRegionConfiguration" ref="region"/>
    <property name="walSegmentSize" value="4194304"/>
  </bean>
  <bean id="region" class="org.apache.ignite.configuration.DataRegionConfiguration">
    <property name="name" value="PLANTED-region"/>
    <property name="initialSize" value="33554432"/>
    <property name="maxSize" value="67108864"/>
  </bean>
  <bean id="connector" class="org.apache.ignite.configuration.ClientConnectorConfiguration">
    <property name="host" value="127.0.0.1"/>
    <property name="port" value="${client}"/>
    <property name="portRange" value="0"/>
  </bean>
</beans>
