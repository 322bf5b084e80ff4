package planted;

import java.time.Duration;
import org.eclipse.jetty.server.DetectorConnectionFactory;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.web.embedded.jetty.JettyServerCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.support.CronTrigger;

/** Sets up in its code a port of Jetty that takes both TLS and plain HTTP, and two tasks. */
@Configuration
@EnableAutoConfiguration
@EnableScheduling
public class JettyApplication {

  @Bean
  JettyServerCustomizer detectingTls(@Value("${planted.keys}") String keyStore) {
    return server -> {
      var keys = new SslContextFactory.Server();
      keys.setKeyStorePath(keyStore);
      keys.setKeyStorePassword("changeit");
      var detector = new DetectorConnectionFactory(new SslConnectionFactory(keys, "http/1.1"));
      var connector = new ServerConnector(server, detector, new HttpConnectionFactory());
      connector.setHost("127.0.0.1");
      server.setConnectors(new ServerConnector[] {connector});
    };
  }

  @Bean
  SchedulingConfigurer tasks() {
    return tasks -> {
      tasks.addTriggerTask(() -> {}, new CronTrigger("0 0 3 * * *"));
      tasks.addFixedRateTask(() -> {}, Duration.ofHours(1));
    };
  }

  public static void main(String[] arguments) {
    SpringApplication.run(JettyApplication.class, arguments);
    System.out.println("It runs");
  }
}
