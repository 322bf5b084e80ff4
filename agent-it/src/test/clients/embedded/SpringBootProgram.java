package embedded;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;

final class SpringBootProgram extends Embedding<ConfigurableApplicationContext> {

  @EnableAutoConfiguration
  static class Shop {}

  @Override
  ConfigurableApplicationContext start(int port) throws Exception {
    return SpringApplication.run(
        Shop.class,
        "--server.address=" + HOST,
        "--server.port=" + port,
        "--spring.main.cloud-platform=none");
  }

  @Override
  void stop(ConfigurableApplicationContext server) throws Exception {
    server.close();
  }
}
