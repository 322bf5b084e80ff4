<infinispan>
  <cache-container name="PLANTED-container" zero-capacity-node="true"/>
  <server xmlns="urn:infinispan:server:${schema}">
    <interfaces>
      <interface name="public"><inet-address value="127.0.0.1"/></interface>
    </interfaces>
    <socket-bindings default-interface="public" port-offset="0">
      <socket-binding name="default" port="${endpoint}"/>
    </socket-bindings>
    <security>
      <security-realms><security-realm name="PLANTED-realm"/></security-realms>
    </security>
    <endpoints>
      <endpoint socket-binding="default" security-realm="PLANTED-realm" admin="false">
        <rest-connector/>
      </endpoint>
    </endpoints>
  </server>
</infinispan>
