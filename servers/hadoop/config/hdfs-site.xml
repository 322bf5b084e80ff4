<configuration>
  <property><name>dfs.namenode.name.dir</name><value>file://${directory}/PLANTED-names</value></property>
  <property><name>dfs.namenode.http-address</name><value>localhost:0</value></property>
  <property><name>dfs.datanode.data.dir</name><value>file://${directory}/PLANTED-data</value></property>
  <property><name>dfs.datanode.hostname</name><value>localhost</value></property>
  <property><name>dfs.datanode.address</name><value>localhost:0</value></property>
  <property><name>dfs.datanode.http.address</name><value>localhost:0</value></property>
  <property><name>dfs.datanode.ipc.address</name><value>localhost:0</value></property>
  <property><name>dfs.journalnode.edits.dir</name><value>${directory}/PLANTED-edits</value></property>
  <property><name>dfs.journalnode.rpc-address</name><value>localhost:0</value></property>
  <property><name>dfs.journalnode.http-address</name><value>localhost:0</value></property>
  <!-- A data node that is killed is missed after 11 seconds. -->
  <property><name>dfs.heartbeat.interval</name><value>1</value></property>
  <property><name>dfs.namenode.heartbeat.recheck-interval</name><value>500</value></property>
  ${settings}
</configuration>
