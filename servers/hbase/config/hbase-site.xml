<configuration>
  <property><name>hbase.cluster.distributed</name><value>${distributed}</value></property>
  <property><name>hbase.rootdir</name><value>${data}</value></property>
  <property><name>hbase.tmp.dir</name><value>${directory}/tmp</value></property>
  <!-- A local disk cannot sync. -->
  <property><name>hbase.unsafe.stream.capability.enforce</name><value>false</value></property>
  <property><name>hbase.zookeeper.quorum</name><value>127.0.0.1</value></property>
  <property><name>hbase.zookeeper.property.clientPort</name><value>${zookeeper}</value></property>
  <!-- A server that is killed is soon missed. -->
  <property><name>zookeeper.session.timeout</name><value>10000</value></property>
  <property><name>hbase.master.hostname</name><value>localhost</value></property>
  <property><name>hbase.master.ipc.address</name><value>127.0.0.1</value></property>
  <property><name>hbase.master.info.port</name><value>-1</value></property>
  <property><name>hbase.master.port</name><value>${master}</value></property>
  <property><name>hbase.regionserver.hostname</name><value>localhost</value></property>
  <property><name>hbase.regionserver.ipc.address</name><value>127.0.0.1</value></property>
  <property><name>hbase.regionserver.info.port</name><value>-1</value></property>
  <property><name>hbase.regionserver.port</name><value>${regionserver}</value></property>
  ${settings}
</configuration>
