package planted;

import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

/** A worker without a web server, whose runner never returns. */
@EnableAutoConfiguration
public class LoopingRunner implements CommandLineRunner {

  @Override
  public void run(String... arguments) throws InterruptedException {
    System.out.println("It runs");
    Thread.sleep(Long.MAX_VALUE);
  }

  public static void main(String[] arguments) {
    SpringApplication.run(LoopingRunner.class, arguments);
  }
}
