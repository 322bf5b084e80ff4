<broker xmlns="http://activemq.apache.org/schema">
  <jaas-security domain="activemq"/>
  <server configuration="file://${directory}/etc/broker.xml"/>
</broker>
