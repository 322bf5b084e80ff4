<?xml version="1.0"?>
<!DOCTYPE Configure PUBLIC "-//Jetty//Configure//EN" "https://www.eclipse.org/jetty/configure_10_0.dtd">
<!-- Lets the connector of jetty.xml take both TLS and plain HTTP. -->
<Configure id="Server" class="org.eclipse.jetty.server.Server">
  <Ref refid="connector">
    <Call name="addFirstConnectionFactory">
      <Arg>
        <New class="org.eclipse.jetty.server.DetectorConnectionFactory">
          <Arg>
            <Array type="org.eclipse.jetty.server.ConnectionFactory$Detecting"><Item>
              <New class="org.eclipse.jetty.server.SslConnectionFactory">
                <Arg name="sslContextFactory">
                  <New class="org.eclipse.jetty.util.ssl.SslContextFactory$Server">
                    <Set name="keyStorePath">${keys}</Set>
                    <Set name="keyStorePassword">${password}</Set>
                  </New>
                </Arg>
                <Arg name="next">http/1.1</Arg>
              </New>
            </Item></Array>
          </Arg>
        </New>
      </Arg>
    </Call>
  </Ref>
</Configure>
