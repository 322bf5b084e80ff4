import com.example.program.Commands;
import java.sql.DriverManager;

/** Opens a session and runs each line as a statement. Argument: the URL of the server. */
class HiveClient {

  public static void main(String[] arguments) throws Exception {
    Class.forName("org.apache.hive.jdbc.HiveDriver");
    try (var connection = DriverManager.getConnection(arguments[0], "PLANTED-user", "");
        var statement = connection.createStatement()) {
      Commands.serve(statement::execute);
    }
  }
}
