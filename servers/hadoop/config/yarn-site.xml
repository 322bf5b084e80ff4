<configuration>
  <property><name>yarn.resourcemanager.address</name><value>localhost:0</value></property>
  <property><name>yarn.resourcemanager.admin.address</name><value>localhost:0</value></property>
  <property><name>yarn.resourcemanager.resource-tracker.address</name><value>localhost:0</value></property>
  <property><name>yarn.resourcemanager.scheduler.address</name><value>localhost:0</value></property>
  <property><name>yarn.resourcemanager.webapp.address</name><value>localhost:0</value></property>
  ${settings}
</configuration>
