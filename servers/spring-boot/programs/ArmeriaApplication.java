package planted;

import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.spring.ArmeriaServerConfigurator;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Serves with Armeria, which Spring Boot does not take for a web server. */
@Configuration
@EnableAutoConfiguration
public class ArmeriaApplication {

  @Bean
  ArmeriaServerConfigurator service() {
    return server -> server.service("/", (context, request) -> HttpResponse.of("ok"));
  }

  public static void main(String[] arguments) {
    SpringApplication.run(ArmeriaApplication.class, arguments);
    System.out.println("It runs");
  }
}
