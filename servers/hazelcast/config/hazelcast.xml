<hazelcast xmlns="http://www.hazelcast.com/schema/config">
  <instance-name>PLANTED-instance</instance-name>
  <cluster-name>PLANTED-cluster</cluster-name>
  <properties>
    <property name="hazelcast.phone.home.enabled">false</property>
    <property name="hazelcast.logging.type">log4j2</property>
    <property name="hazelcast.socket.bind.any">false</property>
    <property name="hazelcast.partition.count">31</property>
  </properties>
  <network>
    <port auto-increment="false">${port}</port>
    <join>
      <auto-detection enabled="false"/>
      <multicast enabled="false"/>
      <tcp-ip enabled="true"><member-list>${members}</member-list></tcp-ip>
    </join>
    <interfaces enabled="true"><interface>127.0.0.1</interface></interfaces>
  </network>
  <member-attributes>
    <attribute name="PLANTED-attribute">PLANTED-value</attribute>
  </member-attributes>
  <jet enabled="true"/>
</hazelcast>
