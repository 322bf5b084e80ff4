<hazelcast xmlns="http://www.hazelcast.com/schema/config">
  <cluster-name>PLANTED-cluster</cluster-name>
  <properties>
    <property name="hazelcast.phone.home.enabled">false</property>
    <property name="hazelcast.logging.type">log4j2</property>
    <property name="hazelcast.socket.bind.any">false</property>
    <property name="hazelcast.multicast.socket.set.interface">true</property>
  </properties>
  <network>
    <port auto-increment="false">${port}</port>
    <join>
      <!-- It may ask a cloud's metadata service. -->
      <auto-detection enabled="false"/>
      <multicast enabled="true"/>
    </join>
    <interfaces enabled="true"><interface>127.0.0.1</interface></interfaces>
    <rest-api enabled="true"/>
    <memcache-protocol enabled="true"/>
  </network>
  <jet enabled="false" resource-upload-enabled="true"/>
  <lite-member enabled="true"/>
</hazelcast>
