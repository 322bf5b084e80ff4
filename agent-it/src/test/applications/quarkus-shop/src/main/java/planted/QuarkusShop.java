package planted;

import io.quarkus.runtime.Quarkus;
import io.quarkus.runtime.QuarkusApplication;
import io.quarkus.runtime.annotations.QuarkusMain;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.control.ActivateRequestContext;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;

/** As a worker, its main method neither returns nor asks Quarkus to wait. */
@QuarkusMain
public class QuarkusShop implements QuarkusApplication {

  @ApplicationScoped
  public static class Settings {
    // The constructor of its proxy runs, so that one has this value.
    private int workers = 1;

    public int getWorkers() {
      return workers;
    }

    public void setWorkers(int count) {
      workers = count;
    }
  }

  @Singleton
  public static class Pool {
    private int workers;

    @ActivateRequestContext
    public void setWorkers(int count) {
      workers = count;
    }
  }

  @Inject Settings settings;
  @Inject Pool pool;

  @Override
  public int run(String... arguments) throws InterruptedException {
    if (Boolean.getBoolean("shop.worker")) {
      settings.setWorkers(8);
      pool.setWorkers(8);
      new Engine(settings, pool).run();
    }
    System.out.println("The shop is open");
    Quarkus.waitForExit();
    return 0;
  }
}
