package planted;

import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import java.util.Scanner;

/**
 * Has its settings in a lazy CDI bean. Each line on standard input, true or false, sets the switch
 * for statistics, and the first one creates the bean.
 */
public class CdiShop {

  @ApplicationScoped
  public static class Options {
    private boolean statistics = true;

    @PostConstruct
    void created() {
      System.out.println("Created by " + Thread.currentThread().getName());
    }

    public boolean isStatistics() {
      return statistics;
    }

    public void setStatistics(boolean isOn) {
      statistics = isOn;
    }
  }

  private final Options options;

  private CdiShop(Options options) {
    this.options = options;
  }

  public static void main(String[] arguments) {
    SeContainer beans =
        SeContainerInitializer.newInstance()
            .disableDiscovery()
            .addBeanClasses(Options.class)
            .initialize();
    new CdiShop(beans.select(Options.class).get()).run();
  }

  private void run() {
    Scanner lines = new Scanner(System.in);
    while (lines.hasNextLine()) {
      options.setStatistics(Boolean.parseBoolean(lines.nextLine()));
    }
  }
}
