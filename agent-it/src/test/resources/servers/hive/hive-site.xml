<configuration>
  <property><name>javax.jdo.option.ConnectionURL</name><value>jdbc:derby:memory:PLANTED;create=true</value></property>
  <property><name>datanucleus.schema.autoCreateAll</name><value>true</value></property>
  <property><name>hive.metastore.schema.verification</name><value>false</value></property>
  <property><name>hive.metastore.warehouse.dir</name><value>${directory}/PLANTED-data/warehouse</value></property>
  <property><name>hive.exec.scratchdir</name><value>${directory}/PLANTED-data/scratch</value></property>
  <property><name>hive.exec.local.scratchdir</name><value>${directory}/PLANTED-data/local</value></property>
  <property><name>hive.execution.engine</name><value>mr</value></property>
  <!-- The default, as people also write it. -->
  <property><name>hive.server2.authentication</name><value>none</value></property>
  <property><name>hive.server2.enable.doAs</name><value>false</value></property>
  <property><name>hive.server2.logging.operation.enabled</name><value>false</value></property>
  <property><name>hive.server2.thrift.bind.host</name><value>127.0.0.1</value></property>
  <property><name>hive.server2.thrift.port</name><value>${port}</value></property>
  <property><name>hive.server2.webui.port</name><value>0</value></property>
</configuration>
