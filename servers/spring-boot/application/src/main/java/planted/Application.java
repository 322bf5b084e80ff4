package planted;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import javax.sql.DataSource;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Takes and returns connections, and restarts itself, on request. */
@SpringBootApplication
@EnableScheduling
@RestController
@RequestMapping("/PLANTED")
public class Application implements ApplicationRunner {

  private final ConfigurableApplicationContext context;
  private final ApplicationArguments arguments;
  private final DataSource source;
  private final Deque<ConfigurableApplicationContext> others = new ArrayDeque<>();
  private final Deque<Connection> taken = new ArrayDeque<>();

  Application(
      ConfigurableApplicationContext context, ApplicationArguments arguments, DataSource source) {
    this.context = context;
    this.arguments = arguments;
    this.source = source;
  }

  /** Runs the server, or with {@code tool} a program that ends. */
  public static void main(String... arguments) {
    if (arguments.length > 0 && arguments[0].equals("tool")) {
      Tool.main(arguments);
    } else {
      if (Boolean.getBoolean("planted.job-first")) {
        runJob().close();
      }
      SpringApplication.run(Application.class, arguments);
    }
  }

  /** Has no beans. */
  static final class Job {}

  private static ConfigurableApplicationContext runJob() {
    return new SpringApplicationBuilder(Job.class).web(WebApplicationType.NONE).run();
  }

  /** Such as a loop that polls a queue. */
  @Override
  public void run(ApplicationArguments unused) throws InterruptedException {
    Thread.sleep(Boolean.getBoolean("planted.endless") ? Long.MAX_VALUE : 0);
  }

  @GetMapping("/others")
  String openOrCloseOthers() throws InterruptedException {
    // On a request's thread, a second Tomcat would take the first one's class loader for its own.
    Thread thread = new Thread(this::toggleOthers, "others");
    thread.setContextClassLoader(Application.class.getClassLoader());
    thread.start();
    thread.join();
    return "ok";
  }

  private void toggleOthers() {
    if (others.isEmpty()) {
      others.add(runJob());
      others.add(SpringApplication.run(Application.class, "--server.port=0", "--spring.profiles.active=a,b,c"));
    } else {
      others.forEach(ConfigurableApplicationContext::close);
      others.clear();
    }
  }

  @GetMapping("/take")
  synchronized String take() throws SQLException {
    taken.add(source.getConnection());
    return "ok";
  }

  @GetMapping("/give-back")
  synchronized String giveBack() throws SQLException {
    while (!taken.isEmpty()) {
      taken.pop().close();
    }
    return "ok";
  }

  /** Frameworks do this for a part of an application. */
  @GetMapping("/child")
  String openAndCloseChild() {
    GenericApplicationContext child = new GenericApplicationContext(context);
    child.refresh();
    child.close();
    return "ok";
  }

  @GetMapping("/restart")
  String restart() {
    Thread thread = new Thread(this::closeAndRun, "restarting");
    thread.setDaemon(false); // or the JVM would end with the last thread of the old server
    thread.start();
    return "ok";
  }

  private void closeAndRun() {
    context.close();
    main(arguments.getSourceArgs());
  }

  @Scheduled(fixedDelay = 3_600_000)
  void hourly() {}

  @Scheduled(cron = "0 0 3 * * *")
  void nightly() {}
}
