package embedded;

import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.solr.core.CoreContainer;

final class SolrProgram extends Embedding<CoreContainer> {

  @Override
  CoreContainer start(int port) throws Exception {
    var home = Files.createDirectories(Path.of("solr").toAbsolutePath());
    Files.writeString(home.resolve("solr.xml"), "<solr/>");
    return CoreContainer.createAndLoad(home);
  }

  @Override
  void stop(CoreContainer server) throws Exception {
    server.shutdown();
  }
}
