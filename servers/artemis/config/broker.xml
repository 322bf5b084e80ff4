<configuration xmlns="urn:activemq"><core xmlns="urn:activemq:core">
  <name>PLANTED-broker</name>
  <journal-directory>${data}/journal</journal-directory>
  <bindings-directory>${data}/bindings</bindings-directory>
  <paging-directory>${data}/paging</paging-directory>
  <large-messages-directory>${data}/large</large-messages-directory>
  <configuration-file-refresh-period>500</configuration-file-refresh-period>
  <connectors>
    <connector name="PLANTED-connector">tcp://127.0.0.1:${port}</connector>
    ${other}
  </connectors>
  <acceptors>
    <acceptor name="PLANTED-acceptor">tcp://127.0.0.1:${port}?${acceptor}</acceptor>
    ${stopped}
  </acceptors>
  ${special}
  <security-settings><security-setting match="#">
    <permission type="createAddress" roles="PLANTED-role"/>
    <permission type="deleteAddress" roles="PLANTED-role"/>
    <permission type="createDurableQueue" roles="PLANTED-role"/>
    <permission type="deleteDurableQueue" roles="PLANTED-role"/>
    <permission type="send" roles="PLANTED-role"/>
    <permission type="consume" roles="PLANTED-role"/>
  </security-setting></security-settings>
  <address-settings>
    <address-setting match="#"><config-delete-diverts>FORCE</config-delete-diverts></address-setting>
    <address-setting match="PLANTED-retroactive">
      <retroactive-message-count>1</retroactive-message-count>
    </address-setting>
  </address-settings>
  <addresses>
    <address name="PLANTED-from"><anycast><queue name="PLANTED-from"/></anycast></address>
    <address name="PLANTED-to"><anycast><queue name="PLANTED-to"/></anycast></address>
  </addresses>
</core></configuration>
