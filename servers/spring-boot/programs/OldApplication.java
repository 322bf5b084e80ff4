package planted;

import java.io.IOException;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/** For Spring Boot 1.5 and later. A line of input closes it, and the JVM goes on. */
@Configuration
@EnableAutoConfiguration
public class OldApplication {

  /** Has no beans. */
  public static class Bootstrap {}

  /** Stands for the migration of a database, which runs after Tomcat has started. */
  @Bean
  public String migration(Environment settings) throws InterruptedException {
    Thread.sleep(1000 * settings.getProperty("migration", Long.class, 0L));
    return "done";
  }

  public static void main(String[] arguments) throws IOException, InterruptedException {
    // As Spring Cloud does, before the application itself.
    new SpringApplicationBuilder(Bootstrap.class)
        .registerShutdownHook(false)
        .run("--spring.main.web-environment=false", "--spring.main.web-application-type=none");
    ConfigurableApplicationContext context = SpringApplication.run(OldApplication.class, arguments);
    System.out.println("It runs");
    System.in.read();
    context.close();
    System.out.println("It is closed");
    Thread.sleep(Long.MAX_VALUE);
  }
}
