<hazelcast xmlns="http://www.hazelcast.com/schema/config">
  <cluster-name>PLANTED-cluster</cluster-name>
  <properties>
    <property name="hazelcast.logging.type">log4j2</property>
    <property name="hazelcast.socket.bind.any">false</property>
    <property name="hazelcast.partition.count">31</property>
    <!-- Nothing asks them. If something did, these are no URLs, so it would open no connection. -->
    <property name="hazelcast.phonehome.endpoint.aws">none</property>
    <property name="hazelcast.phonehome.endpoint.azure">none</property>
    <property name="hazelcast.phonehome.endpoint.gcp">none</property>
  </properties>
  <network>
    <port auto-increment="false">${port0}</port>
    <join>
      <auto-detection enabled="false"/>
      <multicast enabled="false"/>
    </join>
    <interfaces enabled="true"><interface>127.0.0.1</interface></interfaces>
    <rest-api enabled="true"><endpoint-group name="DATA" enabled="true"/></rest-api>
  </network>
  <map name="PLANTED-indexed-*">
    <indexes><index><attributes><attribute>this</attribute></attributes></index></indexes>
  </map>
  <map name="PLANTED-evicting-*">
    <eviction eviction-policy="LRU" size="1000"/>
  </map>
  <map name="PLANTED-cached">
    <read-backup-data>true</read-backup-data>
  </map>
  <user-code-namespaces enabled="false"/>
  <jet enabled="true"/>
</hazelcast>
