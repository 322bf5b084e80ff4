package dev.usagetelemetry.recognize;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StartersTest {

  @ParameterizedTest
  @CsvSource({
    "org.apache.catalina.core.StandardServer java.lang.reflect.Method org.apache.catalina.startup.Bootstrap, true",
    "org.apache.catalina.core.StandardServer org.apache.commons.daemon.support.DaemonLoader, true",
    "org.eclipse.jetty.server.Server org.eclipse.jetty.start.Main, true",
    "com.hazelcast.instance.impl.Node com.hazelcast.core.server.HazelcastMemberStarter, true",
    "org.apache.catalina.core.StandardServer org.apache.catalina.startup.Tomcat Shop, false",
    "org.apache.catalina.core.StandardServer org.apache.ofbiz.base.start.Start, false",
    "org.eclipse.jetty.server.Server org.eclipse.equinox.launcher.Main, false",
    "io.netty.channel.AbstractChannel java.lang.Thread, false"
  })
  void a_server_stands_alone_if_no_other_project_has_started_it(
      String stack, boolean isStandalone) {
    var server = new Server("any");
    server.recordStarters(
        Stream.of(("dev.usagetelemetry.instrument.Signal " + stack).split(" "))
            .map(name -> new StackTraceElement(name, "run", null, -1))
            .toArray(StackTraceElement[]::new));

    assertThat(Starters.isStandalone(server)).isEqualTo(isStandalone);
  }
}
