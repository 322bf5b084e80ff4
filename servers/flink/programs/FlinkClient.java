import com.example.program.Commands;
import java.util.ArrayDeque;
import org.apache.flink.core.execution.JobClient;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.functions.sink.v2.DiscardingSink;

/** Runs and cancels one job that never ends by itself. Argument: the port of the REST interface. */
class FlinkClient {

  public static void main(String[] arguments) throws Exception {
    var cluster =
        StreamExecutionEnvironment.createRemoteEnvironment(
            "localhost", Integer.parseInt(arguments[0]));
    cluster.setParallelism(1);
    cluster.fromSequence(0, Long.MAX_VALUE).sinkTo(new DiscardingSink<>());
    var jobs = new ArrayDeque<JobClient>();
    Commands.serve(line -> {
      if (line.equals("run")) {
        jobs.push(cluster.executeAsync("PLANTED-job"));
      } else {
        jobs.pop().cancel().get();
      }
    });
  }
}
