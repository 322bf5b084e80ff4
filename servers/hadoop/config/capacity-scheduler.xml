<configuration>
  <property><name>yarn.scheduler.capacity.root.queues</name><value>PLANTED-queue</value></property>
  <property><name>yarn.scheduler.capacity.root.PLANTED-queue.capacity</name><value>100</value></property>
</configuration>
