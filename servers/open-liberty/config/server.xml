<server>
  <featureManager>${features}</featureManager>
  <httpEndpoint id="defaultHttpEndpoint" host="127.0.0.1" httpPort="${http}" httpsPort="${https}"/>
  <applicationMonitor pollingRate="500ms"/>
  ${more}
</server>
