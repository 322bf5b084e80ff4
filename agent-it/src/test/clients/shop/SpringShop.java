package planted;

import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;

/** For Spring Boot 1.5 and later. As a worker, its runner never returns. */
@Configuration
@EnableAutoConfiguration
public class SpringShop {

  private int workers;

  public static class Settings {
    private int workers;

    public int getWorkers() {
      return workers;
    }

    public void setWorkers(int count) {
      workers = count;
    }
  }

  @Bean
  @Scope(proxyMode = ScopedProxyMode.TARGET_CLASS)
  Settings settings() {
    return new Settings();
  }

  @Bean
  CommandLineRunner runner(Settings settings) {
    return arguments -> {
      if (Boolean.getBoolean("shop.worker")) {
        settings.setWorkers(8);
        workers = 8;
        new Engine(settings, this).run();
      }
      System.out.println("The shop is open");
    };
  }

  public static void main(String[] arguments) {
    SpringApplication.run(SpringShop.class, arguments);
  }
}
