<infinispan>
  <jgroups>
    <stack name="loopback">
      <TCP bind_addr="127.0.0.1" bind_port="${node}" port_range="0" diag.enabled="false"/>
      <TCPPING initial_hosts="${nodes}" port_range="0"/>
      <MERGE3/>
      <FD_ALL3 interval="500" timeout="4000"/>
      <VERIFY_SUSPECT2/>
      <pbcast.NAKACK2/>
      <UNICAST3/>
      <pbcast.STABLE/>
      <pbcast.GMS join_timeout="1000"/>
      <UFC/>
      <MFC/>
      <FRAG4/>
    </stack>
  </jgroups>
  <cache-container name="PLANTED-container">
    <transport cluster="PLANTED-cluster" stack="loopback" node-name="PLANTED-node-${node}"/>
  </cache-container>
  <server xmlns="urn:infinispan:server:${schema}">
    <interfaces>
      <interface name="public"><inet-address value="127.0.0.1"/></interface>
    </interfaces>
    <socket-bindings default-interface="public" port-offset="0">
      <socket-binding name="default" port="${endpoint}"/>
    </socket-bindings>
    <endpoints socket-binding="default">
      <endpoint><hotrod-connector/><rest-connector/></endpoint>
    </endpoints>
  </server>
</infinispan>
