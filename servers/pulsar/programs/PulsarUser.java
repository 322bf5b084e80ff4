import com.example.program.Commands;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import org.apache.pulsar.client.api.MessageId;
import org.apache.pulsar.client.api.PulsarClient;

/**
 * Calls the web service of a Pulsar in the same network: {@code GET PATH}, {@code PUT PATH}, {@code
 * DELETE PATH}. {@code READ TOPIC} opens a reader, and {@code CLOSE} ends it. Arguments: the URLs
 * of the web service and of the broker.
 */
public final class PulsarUser {

  private static final HttpClient WEB = HttpClient.newHttpClient();

  private PulsarUser() {}

  public static void main(String[] addresses) throws Exception {
    try (var pulsar = PulsarClient.builder().serviceUrl(addresses[1]).build()) {
      Commands.serve(line -> {
        var words = line.split(" ");
        switch (words[0]) {
          case "READ" ->
              pulsar.newReader().topic(words[1]).startMessageId(MessageId.earliest).create();
          case "CLOSE" -> pulsar.close();
          default -> call(words[0], addresses[0] + words[1]);
        }
      });
    }
  }

  private static void call(String method, String url) throws Exception {
    var request = HttpRequest.newBuilder(URI.create(url)).method(method, BodyPublishers.noBody());
    var answer = WEB.send(request.build(), BodyHandlers.ofString());
    if (answer.statusCode() >= 300) {
      throw new IOException(answer.statusCode() + answer.body());
    }
  }
}
