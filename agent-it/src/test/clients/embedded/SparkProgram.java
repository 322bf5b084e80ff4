package embedded;

import org.apache.spark.SparkConf;
import org.apache.spark.SparkContext;

final class SparkProgram extends Embedding<SparkContext> {

  @Override
  SparkContext start(int port) throws Exception {
    return new SparkContext(
        new SparkConf()
            .setMaster("local")
            .setAppName("shop")
            .set("spark.driver.host", HOST)
            .set("spark.ui.enabled", "false"));
  }

  @Override
  void stop(SparkContext server) throws Exception {
    server.stop();
  }
}
