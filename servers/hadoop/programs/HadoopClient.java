import com.example.program.Commands;
import java.net.URI;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;

/** Writes and deletes files. Argument: the URL of the file system. */
class HadoopClient {

  public static void main(String[] arguments) throws Exception {
    var configuration = new Configuration();
    configuration.set("dfs.replication", "1");
    var files = FileSystem.get(URI.create(arguments[0]), configuration);
    Commands.serve(line -> {
      var words = line.split(" ");
      if (words[0].equals("write")) {
        try (var out = files.create(new Path(words[1]))) {
          out.writeUTF("PLANTED-content");
        }
      } else {
        files.delete(new Path(words[1]), false);
      }
    });
  }
}
