import com.example.program.Commands;
import org.neo4j.driver.GraphDatabase;

/** Runs each line as a query, with Neo4j's driver. */
public final class BoltUser {

  public static void main(String[] arguments) {
    try (var driver = GraphDatabase.driver(arguments[0]);
        var session = driver.session()) {
      Commands.serve(query -> session.run(query).consume());
    }
  }
}
