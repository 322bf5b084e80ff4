import java.util.List;
import org.apache.spark.SparkConf;
import org.apache.spark.api.java.JavaSparkContext;

/** Runs one job and keeps its executor until it is killed. Argument: the URL of the master. */
public class SparkApplication {

  public static void main(String[] arguments) throws Exception {
    var configuration =
        new SparkConf()
            .setMaster(arguments[0])
            .setAppName("PLANTED-application")
            .set("spark.driver.host", "localhost")
            .set("spark.driver.bindAddress", "127.0.0.1")
            .set("spark.ui.enabled", "false")
            .set("spark.testing.memory", "600000000") // the smallest that Spark accepts is 450 MiB
            .set("spark.executor.memory", "500m")
            .set("spark.cores.max", "1");
    try (var spark = new JavaSparkContext(configuration)) {
      spark.parallelize(List.of(1, 2, 3)).count();
      Thread.sleep(600_000);
    }
  }
}
