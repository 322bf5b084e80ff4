package planted;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.web.servlet.support.SpringBootServletInitializer;
import org.springframework.jdbc.core.JdbcTemplate;

/** A service with a database, which runs by itself or as a war. */
@SpringBootApplication
public class Orders extends SpringBootServletInitializer {

  @Autowired
  void createTable(JdbcTemplate database) {
    database.execute("CREATE TABLE orders (id INT)");
  }

  public static void main(String[] arguments) {
    SpringApplication.run(Orders.class, arguments);
  }
}
