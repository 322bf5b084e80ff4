<infinispan>
  <jgroups>
    <stack name="loopback">
      <TCP bind_addr="127.0.0.1" bind_port="0" port_range="0" diag.enabled="false"/>
      <LOCAL_PING/>
      <pbcast.NAKACK2/>
      <UNICAST3/>
      <pbcast.STABLE/>
      <pbcast.GMS join_timeout="500"/>
    </stack>
    <stack name="sites" extends="loopback">
      <relay.RELAY2 xmlns="urn:org:jgroups" site="PLANTED-site"/>
      <remote-sites default-stack="loopback"><remote-site name="PLANTED-site"/></remote-sites>
    </stack>
  </jgroups>
  <cache-container name="PLANTED-container" statistics="true">
    <transport cluster="PLANTED-cluster" stack="sites"/>
    <security><authorization/></security>
  </cache-container>
  <server xmlns="urn:infinispan:server:${schema}">
    <interfaces>
      <interface name="public"><inet-address value="127.0.0.1"/></interface>
    </interfaces>
    <socket-bindings default-interface="public" port-offset="0">
      <socket-binding name="default" port="${endpoint}"/>
    </socket-bindings>
    <security>
      <security-realms>
        <security-realm name="PLANTED-realm"><properties-realm/></security-realm>
      </security-realms>
    </security>
    <endpoints socket-binding="default" security-realm="PLANTED-realm"/>
  </server>
</infinispan>
