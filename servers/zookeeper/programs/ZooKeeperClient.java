import com.example.program.Commands;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/** One session with ZooKeeper. Argument: the address to connect to. */
class ZooKeeperClient {

  public static void main(String[] arguments) throws Exception {
    var client = new ZooKeeper(arguments[0], 10_000, event -> {});
    client.addAuthInfo("digest", "PLANTED-user:PLANTED-password".getBytes());
    Commands.serve(line -> {
      var words = line.split(" ");
      switch (words[0]) {
        case "create" -> create(client, words[1], CreateMode.PERSISTENT);
        case "create-ephemeral" -> create(client, words[1], CreateMode.EPHEMERAL);
        case "delete" -> client.delete(words[1], -1);
        case "watch" -> client.exists(words[1], true);
        case "close" -> client.close();
        default -> throw new IllegalArgumentException(line);
      }
    });
  }

  private static void create(ZooKeeper client, String path, CreateMode mode) throws Exception {
    client.create(path, "PLANTED-data".getBytes(), ZooDefs.Ids.OPEN_ACL_UNSAFE, mode);
  }
}
