import java.util.Map;
import java.util.Scanner;
import org.neo4j.kernel.internal.GraphDatabaseAPI;
import org.neo4j.server.CommunityBootstrapper;
import org.neo4j.server.NeoBootstrapper;
import org.neo4j.udc.UserDataCollector;

/**
 * Runs Neo4j, and prints its own usage report for each line of input. Its collector sends nothing
 * with {@code internal.dbms.usage_report.udc_network_enabled=false}.
 */
public final class Neo4jWithReport {

  public static void main(String[] arguments) throws Exception {
    var server = new CommunityBootstrapper();
    if (NeoBootstrapper.start(server, arguments) != 0) {
      System.exit(1);
    }
    var system = (GraphDatabaseAPI) server.getDatabaseManagementService().database("system");
    var collector = system.getDependencyResolver().resolveDependency(UserDataCollector.class);
    if ((Boolean) field(collector, "networkEnabled")) {
      System.out.println("Neo4j's own sender is on");
      System.exit(1);
    }
    System.out.println("the server is up");
    for (var lines = new Scanner(System.in); lines.hasNextLine(); lines.nextLine()) {
      collector.ping();
      ((Map<?, ?>) field(collector, "data"))
          .forEach((key, value) -> System.out.println("own " + key + "=" + value));
      System.out.println("end of the report");
    }
    System.exit(0);
  }

  private static Object field(UserDataCollector collector, String name) throws Exception {
    var field = UserDataCollector.class.getDeclaredField(name);
    field.setAccessible(true);
    return field.get(collector);
  }
}
