import com.example.program.Commands;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.h2.tools.Server;

/**
 * Connects to an H2 server and runs SQL: {@code connect URL}, {@code close}, or a statement. Also
 * runs servers of the kinds tcp, web and pg: {@code start KIND}, {@code stop KIND}.
 */
public final class H2Client {

  private static final Map<String, Server> SERVERS = new HashMap<>();

  private H2Client() {}

  public static void main(String[] unused) throws Exception {
    List<Connection> connections = new ArrayList<>();
    Commands.serve(line -> run(line, connections));
  }

  private static Server create(String kind) throws Exception {
    return switch (kind) {
      case "tcp" -> Server.createTcpServer("-tcpPort", "0");
      case "web" -> Server.createWebServer("-webPort", "0", "-properties", "null");
      case "pg" -> Server.createPgServer("-pgPort", "0");
      default -> throw new IllegalArgumentException(kind);
    };
  }

  private static void run(String line, List<Connection> connections) throws Exception {
    if (line.startsWith("connect ")) {
      connections.add(DriverManager.getConnection(line.substring(8), "PLANTED-user", "PLANTED"));
    } else if (line.equals("close")) {
      connections.remove(connections.size() - 1).close();
    } else if (line.startsWith("start ")) {
      SERVERS.put(line.substring(6), create(line.substring(6)).start());
    } else if (line.startsWith("stop ")) {
      SERVERS.get(line.substring(5)).stop();
    } else {
      try (var statement = connections.get(connections.size() - 1).createStatement()) {
        statement.execute(line);
      }
    }
  }
}
