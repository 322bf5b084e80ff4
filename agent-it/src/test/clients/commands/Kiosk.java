package kiosk;

import java.io.BufferedReader;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import javax.net.ssl.SSLContext;

/** A server that uses up its file descriptors on request, and afterward tries its own TLS. */
public class Kiosk {
  static void started() {}

  public static void main(String[] arguments) throws Exception {
    var open = new ArrayList<InputStream>();
    var commands = new BufferedReader(new InputStreamReader(System.in));
    started();
    for (String line; (line = commands.readLine()) != null; ) {
      if (line.startsWith("leave ")) {
        try {
          while (true) open.add(new FileInputStream("/dev/null"));
        } catch (IOException full) {
          for (int i = Integer.parseInt(line.substring(6)); i > 0; i--) open.remove(0).close();
        }
      } else if (line.equals("free")) {
        while (!open.isEmpty()) open.remove(0).close();
        SSLContext.getDefault().createSSLEngine();
        FileChannel.open(Path.of("/dev/null")).close();
      }
      System.out.println("done: ".concat(line));
    }
  }
}
