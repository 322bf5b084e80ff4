import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.functions.sink.v2.DiscardingSink;

/** The one job of a cluster in application mode. */
public class FlinkApplication {

  public static void main(String[] arguments) throws Exception {
    var cluster = StreamExecutionEnvironment.getExecutionEnvironment();
    cluster.fromSequence(0, Long.MAX_VALUE).sinkTo(new DiscardingSink<>());
    cluster.execute("PLANTED-job");
  }
}
