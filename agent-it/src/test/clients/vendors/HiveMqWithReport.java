import com.fasterxml.jackson.databind.ObjectMapper;
import com.hivemq.HiveMQServer;
import com.hivemq.embedded.EmbeddedExtension;
import com.hivemq.extension.sdk.api.ExtensionMain;
import com.hivemq.extension.sdk.api.auth.SimpleAuthenticator;
import com.hivemq.extension.sdk.api.parameter.ExtensionStartInput;
import com.hivemq.extension.sdk.api.parameter.ExtensionStartOutput;
import com.hivemq.extension.sdk.api.parameter.ExtensionStopInput;
import com.hivemq.extension.sdk.api.parameter.ExtensionStopOutput;
import com.hivemq.extension.sdk.api.services.Services;
import com.hivemq.statistics.UsageStatisticsCollector;
import java.util.Scanner;

/**
 * Runs HiveMQ, and prints its own statistics for each line of input. It takes the steps of {@code
 * HiveMQServer.start} except {@code afterStart}, which does nothing but start the sender.
 */
public final class HiveMqWithReport {

  public static void main(String[] arguments) throws Exception {
    var server = new HiveMQServer();
    server.bootstrap();
    server.startInstance(
        EmbeddedExtension.builder()
            .withId("PLANTED-embedded")
            .withName("PLANTED-embedded")
            .withVersion("1.0.0")
            .withAuthor("HiveMQ")
            .withExtensionMain(new AllowAll())
            .build());
    System.out.println("the server is up");
    var collector = server.getInjector().getInstance(UsageStatisticsCollector.class);
    for (var lines = new Scanner(System.in); lines.hasNextLine(); lines.nextLine()) {
      var report = new ObjectMapper().readTree(collector.getJson("runtime"));
      report
          .fields()
          .forEachRemaining(
              f -> System.out.println("own " + f.getKey() + "=" + f.getValue().asText("")));
      System.out.println("end of the report");
    }
    System.exit(0);
  }

  /** HiveMQ refuses all clients without an extension that lets them in. */
  public static final class AllowAll implements ExtensionMain {
    @Override
    public void extensionStart(ExtensionStartInput input, ExtensionStartOutput output) {
      SimpleAuthenticator everybody = (client, answer) -> answer.authenticateSuccessfully();
      Services.securityRegistry().setAuthenticatorProvider(client -> everybody);
    }

    @Override
    public void extensionStop(ExtensionStopInput input, ExtensionStopOutput output) {}
  }
}
