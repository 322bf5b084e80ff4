package dev.usagetelemetry.it.endpoint;

import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Debian's nginx, with all its files in one folder. */
public final class Nginx {

  private Nginx() {}

  public static JavaProcess start(Path directory, String... hosts) throws IOException {
    var configuration =
        Files.writeString(
            directory.resolve("nginx.conf"),
            """
            user root;
            daemon off;
            pid %1$s/nginx.pid;
            error_log %1$s/error.log;
            events {}
            http {
              log_format names '$ssl_server_name $status';
              access_log %1$s/access.log names;
              client_body_temp_path %1$s/body;
              proxy_temp_path %1$s/proxy;
              fastcgi_temp_path %1$s/fastcgi;
              uwsgi_temp_path %1$s/uwsgi;
              scgi_temp_path %1$s/scgi;
              %2$s
            }
            """
                .formatted(directory, String.join("\n", hosts)));
    return new JavaCommand(directory)
        .program(Path.of("/usr/sbin/nginx"), "-c", configuration.toString())
        .start();
  }
}
