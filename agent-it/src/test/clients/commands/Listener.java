package shop;

import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;

/** Starts a war that logs through SLF4J. */
public class Listener implements ServletContextListener {
  @Override
  public void contextInitialized(ServletContextEvent event) {
    event.getServletContext().setAttribute("shop", this);
    org.slf4j.LoggerFactory.getLogger("shop").info("serves");
  }
}
