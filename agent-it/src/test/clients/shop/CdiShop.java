package planted;

import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import jakarta.enterprise.util.TypeLiteral;
import java.util.HashSet;
import java.util.Scanner;
import java.util.Set;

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

  /** A plug-in that is installed, but never used. */
  @ApplicationScoped
  public static class Mailer {
    @PostConstruct
    void created() {
      System.out.println("The mailer was created");
    }
  }

  public enum Feature {
    TLS
  }

  /** Only the declaration of a field tells which class its features have. */
  public static class Features<F> {
    private final Set<F> enabled = new HashSet<>();

    public void enable(F feature) {
      enabled.add(feature);
    }

    public boolean has(F feature) {
      return enabled.contains(feature);
    }
  }

  @Dependent
  public static class Producers {
    @Produces
    @ApplicationScoped
    Features<Feature> features() {
      return new Features<>();
    }
  }

  private final Options options;
  private final Mailer mailer;
  private final Features<Feature> features;

  private CdiShop(SeContainer beans) {
    options = beans.select(Options.class).get();
    mailer = beans.select(Mailer.class).get();
    features = beans.select(new TypeLiteral<Features<Feature>>() {}).get();
    features.enable(Feature.TLS);
  }

  public static void main(String[] arguments) {
    SeContainer beans =
        SeContainerInitializer.newInstance()
            .disableDiscovery()
            .addBeanClasses(Options.class, Mailer.class, Producers.class)
            .initialize();
    new CdiShop(beans).run();
  }

  private void run() {
    Scanner lines = new Scanner(System.in);
    while (lines.hasNextLine()) {
      options.setStatistics(Boolean.parseBoolean(lines.nextLine()));
    }
  }
}
