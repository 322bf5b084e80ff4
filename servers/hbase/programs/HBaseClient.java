import com.example.program.Commands;
import org.apache.hadoop.hbase.HBaseConfiguration;
import org.apache.hadoop.hbase.TableName;
import org.apache.hadoop.hbase.client.ColumnFamilyDescriptorBuilder;
import org.apache.hadoop.hbase.client.ConnectionFactory;
import org.apache.hadoop.hbase.client.TableDescriptorBuilder;

/** Creates and drops tables. Argument: the port of ZooKeeper. */
class HBaseClient {

  public static void main(String[] arguments) throws Exception {
    var configuration = HBaseConfiguration.create();
    configuration.set("hbase.zookeeper.quorum", "127.0.0.1");
    configuration.set("hbase.zookeeper.property.clientPort", arguments[0]);
    try (var connection = ConnectionFactory.createConnection(configuration);
        var admin = connection.getAdmin()) {
      Commands.serve(line -> {
        var words = line.split(" ");
        var table = TableName.valueOf(words[1]);
        if (words[0].equals("create")) {
          admin.createTable(
              TableDescriptorBuilder.newBuilder(table)
                  .setColumnFamily(ColumnFamilyDescriptorBuilder.of("PLANTED"))
                  .build());
        } else {
          admin.disableTable(table);
          admin.deleteTable(table);
        }
      });
    }
  }
}
