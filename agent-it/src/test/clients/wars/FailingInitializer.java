package store;

import jakarta.servlet.ServletContainerInitializer;
import jakarta.servlet.ServletContext;
import jakarta.servlet.ServletContextEvent;
import java.util.Set;

/** Starts the store and then fails with an unchecked exception, as Spring Boot does for a bean. */
public class FailingInitializer implements ServletContainerInitializer {

  @Override
  public void onStartup(Set<Class<?>> classes, ServletContext context) {
    new Store().contextInitialized(new ServletContextEvent(context));
    throw new IllegalStateException("The initializer has failed");
  }
}
