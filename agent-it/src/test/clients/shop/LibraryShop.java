package planted;

import com.google.inject.AbstractModule;
import com.google.inject.Guice;
import com.google.inject.matcher.Matchers;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.control.ActivateRequestContext;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import org.aopalliance.intercept.Joinpoint;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;

/** Gives its engine the generated classes of Weld, or those of Hibernate and Guice. */
public class LibraryShop {

  @Entity
  @ApplicationScoped
  public static class Settings {
    @Id private int id;

    // The constructor of its proxy runs, so that one has this value.
    private int workers = 1;

    public int getWorkers() {
      return workers;
    }

    public void setWorkers(int count) {
      workers = count;
    }
  }

  public static class Pool {
    private int workers;

    @ActivateRequestContext
    public void setWorkers(int count) {
      workers = count;
    }
  }

  public static void main(String[] arguments) throws InterruptedException {
    Settings settings;
    Pool pool;
    if (arguments[0].equals("weld")) {
      SeContainer beans =
          SeContainerInitializer.newInstance()
              .disableDiscovery()
              .addBeanClasses(Settings.class, Pool.class)
              .initialize();
      settings = beans.select(Settings.class).get();
      pool = beans.select(Pool.class).get();
    } else {
      settings = ofHibernate();
      pool = ofGuice();
    }
    if (settings.getClass() == Settings.class || pool.getClass() == Pool.class) {
      throw new IllegalStateException("The library has generated nothing");
    }
    settings.setWorkers(8);
    pool.setWorkers(8);
    new Engine(settings, pool).run();
  }

  private static Settings ofHibernate() {
    SessionFactory sessions =
        new Configuration()
            .addAnnotatedClass(Settings.class)
            .setProperty("hibernate.connection.url", "jdbc:h2:mem:shop")
            .setProperty("hibernate.hbm2ddl.auto", "create")
            .buildSessionFactory();
    sessions.inTransaction(session -> session.persist(new Settings()));
    return sessions.openSession().getReference(Settings.class, 0);
  }

  private static Pool ofGuice() {
    AbstractModule intercepting =
        new AbstractModule() {
          @Override
          protected void configure() {
            bindInterceptor(Matchers.only(Pool.class), Matchers.any(), Joinpoint::proceed);
          }
        };
    return Guice.createInjector(intercepting).getInstance(Pool.class);
  }
}
