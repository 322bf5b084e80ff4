package planted;

import io.micronaut.context.ApplicationContext;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.annotation.WebListener;

/** Starts Micronaut in a servlet container. */
@WebListener
public class MicronautWar implements ServletContextListener {

  @Override
  public void contextInitialized(ServletContextEvent event) {
    event.getServletContext().setAttribute("beans", ApplicationContext.run());
    System.out.println("The shop is open");
  }
}
