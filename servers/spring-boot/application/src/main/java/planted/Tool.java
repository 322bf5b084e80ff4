package planted;

import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** A tool that prints a line and ends. */
@EnableAutoConfiguration
public class Tool implements CommandLineRunner {

  public static void main(String... arguments) {
    ConfigurableApplicationContext context =
        new SpringApplicationBuilder(Tool.class).web(WebApplicationType.NONE).run(arguments);
    System.exit(SpringApplication.exit(context, () -> 42));
  }

  @Override
  public void run(String... arguments) {
    System.out.println("The answer is 42");
  }
}
