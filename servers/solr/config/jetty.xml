<?xml version="1.0"?>
<!DOCTYPE Configure PUBLIC "-//Jetty//Configure//EN" "https://www.eclipse.org/jetty/configure_10_0.dtd">
<!-- The settings of the distribution's jetty.xml, jetty-http.xml and solr-jetty-context.xml. -->
<Configure id="Server" class="org.eclipse.jetty.server.Server">
  <Call name="addConnector">
    <Arg>
      <New id="connector" class="org.eclipse.jetty.server.ServerConnector">
        <Arg name="server"><Ref refid="Server"/></Arg>
        <Arg name="factories">
          <Array type="org.eclipse.jetty.server.ConnectionFactory">
            <Item>
              <New class="org.eclipse.jetty.server.HttpConnectionFactory">
                <Arg name="config"><New id="http" class="org.eclipse.jetty.server.HttpConfiguration"/></Arg>
              </New>
            </Item>
            <Item>
              <New class="org.eclipse.jetty.http2.server.HTTP2CServerConnectionFactory">
                <Arg name="config"><Ref refid="http"/></Arg>
              </New>
            </Item>
          </Array>
        </Arg>
        <Set name="host">127.0.0.1</Set>
        <Set name="port">${port}</Set>
      </New>
    </Arg>
  </Call>
  <Set name="handler">
    <New class="org.eclipse.jetty.webapp.WebAppContext">
      <Set name="contextPath">/solr</Set>
      <Set name="war">${directory}/webapp</Set>
      <Set name="extraClasspath">${jars}</Set>
      <Set name="parentLoaderPriority">false</Set>
      <Set name="throwUnavailableOnStartupException">true</Set>
    </New>
  </Set>
  <Set name="stopAtShutdown">true</Set>
</Configure>
