import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.example.program.Commands;
import java.net.InetSocketAddress;
import java.time.Duration;

/** Connects to a Cassandra node and runs CQL line by line. Arguments: address and port. */
public final class CassandraUser {

  private CassandraUser() {}

  public static void main(String[] arguments) {
    var node = new InetSocketAddress(arguments[0], Integer.parseInt(arguments[1]));
    var patient =
        DriverConfigLoader.programmaticBuilder()
            .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, Duration.ofSeconds(60))
            .withDuration(DefaultDriverOption.CONNECTION_INIT_QUERY_TIMEOUT, Duration.ofSeconds(20))
            .build();
    try (var session =
        CqlSession.builder()
            .addContactPoint(node)
            .withLocalDatacenter("datacenter1")
            .withConfigLoader(patient)
            .build()) {
      Commands.serve(session::execute);
    }
  }
}
