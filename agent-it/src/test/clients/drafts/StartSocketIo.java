import com.corundumstudio.socketio.Configuration;
import com.corundumstudio.socketio.SocketIOServer;

/** Starts netty-socketio with 3 worker threads, and keeps no reference to it. */
public class StartSocketIo {
  public static void main(String[] arguments) {
    var configuration = new Configuration();
    configuration.setHostname("127.0.0.1");
    configuration.setPort(0);
    configuration.setWorkerThreads(3);
    new SocketIOServer(configuration).start();
  }
}
