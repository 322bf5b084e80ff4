<!-- A server without any subsystem. -->
<server xmlns="urn:jboss:domain:20.0"/>
