<hazelcast xmlns="http://www.hazelcast.com/schema/config">
  <cluster-name>PLANTED-cluster</cluster-name>
  <properties>
    <property name="hazelcast.phone.home.enabled">false</property>
    <property name="hazelcast.logging.type">log4j2</property>
    <property name="hazelcast.socket.bind.any">false</property>
  </properties>
  <advanced-network enabled="true">
    <join>
      <auto-detection enabled="false"/>
      <tcp-ip enabled="true"><member-list>${members}</member-list></tcp-ip>
    </join>
    <member-server-socket-endpoint-config>
      <port auto-increment="false">${port}</port>
      <interfaces enabled="true"><interface>127.0.0.1</interface></interfaces>
    </member-server-socket-endpoint-config>
    <rest-server-socket-endpoint-config>
      <port auto-increment="false">${rest}</port>
      <interfaces enabled="true"><interface>127.0.0.1</interface></interfaces>
      <endpoint-groups><endpoint-group name="CLUSTER_WRITE" enabled="true"/></endpoint-groups>
    </rest-server-socket-endpoint-config>
    <memcache-server-socket-endpoint-config>
      <port auto-increment="false">${memcache}</port>
      <interfaces enabled="true"><interface>127.0.0.1</interface></interfaces>
    </memcache-server-socket-endpoint-config>
  </advanced-network>
  <user-code-deployment enabled="true"/>
  <jet enabled="true" resource-upload-enabled="true"/>
</hazelcast>
