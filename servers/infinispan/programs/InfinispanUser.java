import com.example.program.Commands;
import java.util.HashMap;
import java.util.Map;
import org.infinispan.client.hotrod.RemoteCacheManager;
import org.infinispan.client.hotrod.annotation.ClientCacheEntryCreated;
import org.infinispan.client.hotrod.annotation.ClientListener;
import org.infinispan.client.hotrod.configuration.ConfigurationBuilder;
import org.infinispan.client.hotrod.event.ClientCacheEntryCreatedEvent;
import org.infinispan.commons.configuration.StringConfiguration;

/**
 * Uses an Infinispan server over Hot Rod: {@code cache NAME CONFIGURATION}, {@code put NAME},
 * {@code listen NAME}, {@code unlisten NAME}, {@code remove NAME}.
 */
public final class InfinispanUser {

  private final RemoteCacheManager caches;
  private final Map<String, Object> listeners = new HashMap<>();

  private InfinispanUser(String address) {
    // A busy cluster needs more than the client's default of two seconds to create a cache.
    var settings = new ConfigurationBuilder().addServers(address).socketTimeout(120_000);
    caches = new RemoteCacheManager(settings.build());
  }

  public static void main(String[] arguments) {
    Commands.serve(new InfinispanUser(arguments[0])::run);
  }

  private void run(String line) {
    var words = line.split(" ", 3);
    var name = words[1];
    switch (words[0]) {
      case "cache" -> caches.administration().createCache(name, new StringConfiguration(words[2]));
      case "put" -> caches.getCache(name).put("PLANTED-key", "PLANTED-value");
      case "listen" -> {
        listeners.put(name, new Listener());
        caches.getCache(name).addClientListener(listeners.get(name));
      }
      case "unlisten" -> caches.getCache(name).removeClientListener(listeners.remove(name));
      case "remove" -> caches.administration().removeCache(name);
      default -> throw new IllegalArgumentException(line);
    }
  }

  /** Listens for new entries. */
  @ClientListener
  public static final class Listener {
    @ClientCacheEntryCreated
    public void created(ClientCacheEntryCreatedEvent<?> unused) {}
  }
}
