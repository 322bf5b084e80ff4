import com.example.program.Commands;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;

/**
 * Calls the web service of a Pulsar in the same network: {@code GET PATH}, {@code PUT PATH}, {@code
 * DELETE PATH}.
 */
public final class PulsarUser {

  private PulsarUser() {}

  public static void main(String[] address) {
    var client = HttpClient.newHttpClient();
    Commands.serve(
        line -> {
          var words = line.split(" ");
          var request =
              HttpRequest.newBuilder(URI.create(address[0] + words[1]))
                  .method(words[0], BodyPublishers.noBody())
                  .build();
          var answer = client.send(request, BodyHandlers.ofString());
          if (answer.statusCode() >= 300) {
            throw new IOException(answer.statusCode() + answer.body());
          }
        });
  }
}
