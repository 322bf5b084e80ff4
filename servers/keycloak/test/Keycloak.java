package dev.usagetelemetry.it.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.endpoint.Certificate;
import dev.usagetelemetry.it.process.ClientSources;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Ports;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** A Keycloak, started by its own script: in development mode, or as a node in production. */
final class Keycloak extends LoggedServer {

  private static final String PROVIDER = "PlantedListenerFactory";
  private static final String SERVICE =
      "META-INF/services/org.keycloak.events.EventListenerProviderFactory";

  private final Path home;
  private final boolean isBuilt;
  private final int port = Ports.free(1).get(0);
  private final Map<String, String> variables = new LinkedHashMap<>();
  private String start = "start-dev";

  private Keycloak(Run run, Path home, boolean isBuilt) {
    super("keycloak", run, home, "Installed features: [");
    this.home = home;
    this.isBuilt = isBuilt;
    variables.put("JAVA_HOME", run.jdk().toString());
    variables.put("JAVA_OPTS_KC_HEAP", "-Xms64m -Xmx400m");
    variables.put("KC_HTTP_HOST", "127.0.0.1");
    variables.put("KC_HTTP_PORT", Integer.toString(port));
    variables.put("KC_LOG", "console,file");
    variables.put("KC_LOG_FILE", home.resolve("PLANTED.log").toString());
    // From 26.4 on, its Liquibase asks this address where to send analytics. Nobody answers here.
    variables.put(
        "LIQUIBASE_ANALYTICS_CONFIG_ENDPOINT_URL", "http://127.0.0.1:" + Ports.free(1).get(0));
    variables.put("KC_BOOTSTRAP_ADMIN_USERNAME", "PLANTED-admin");
    variables.put("KC_BOOTSTRAP_ADMIN_PASSWORD", "PLANTED-secret");
  }

  /** A freshly unpacked Keycloak, whose first start builds it. */
  static Keycloak unpacked(Run run, Path directory) throws IOException {
    return new Keycloak(
        run,
        copy(ServerFiles.of("keycloak", run.version()), directory.resolve("PLANTED-home")),
        false);
  }

  /** Another start of the same Keycloak, which is built by now. */
  Keycloak forRestart() {
    return new Keycloak(run(), home, true);
  }

  /** Another node, copied from this one after its build. */
  Keycloak sibling(Path directory) throws IOException {
    return new Keycloak(run(), copy(home, directory.resolve("PLANTED-sibling")), true);
  }

  /**
   * Makes it a node of a cluster in production mode, with TLS and a preview feature.
   *
   * @param database address of the one that all nodes share to find each other
   * @param keyStore PKCS #12
   */
  Keycloak clustered(String database, Path keyStore) {
    var ports = Ports.free(2);
    start = "start";
    variables.put("KC_HOSTNAME_STRICT", "false");
    variables.put("KC_HTTPS_PORT", Ports.free(1).get(0).toString());
    variables.put("KC_HTTPS_KEY_STORE_FILE", keyStore.toString());
    variables.put("KC_HTTPS_KEY_STORE_PASSWORD", Certificate.PASSWORD);
    variables.put("KC_FEATURES", "scripts");
    variables.put("KC_DB", "dev-file");
    variables.put("KC_DB_URL", database + ";NON_KEYWORDS=VALUE");
    variables.put(
        "JAVA_OPTS_APPEND",
        "-Djgroups.bind.address=127.0.0.1 -Djgroups.bind.port=%s -Djgroups.fd.port-offset=%s"
            .formatted(ports.get(0), ports.get(1) - ports.get(0)));
    return this;
  }

  /** Adds a user's own provider. */
  Keycloak withProvider(Path directory) throws IOException {
    var classes =
        ClientSources.compile(
            run().jdk(),
            home.resolve("lib/lib/main/*") + File.pathSeparator + home.resolve("lib/lib/boot/*"),
            "keycloak/" + PROVIDER + ".java",
            directory.resolve("provider"));
    var jar = home.resolve("providers/PLANTED-provider.jar");
    try (var zip = new ZipOutputStream(Files.newOutputStream(jar))) {
      zip.putNextEntry(new ZipEntry(PROVIDER + ".class"));
      zip.write(Files.readAllBytes(classes.resolve(PROVIDER + ".class")));
      zip.putNextEntry(new ZipEntry(SERVICE));
      zip.write(PROVIDER.getBytes(UTF_8));
    }
    return this;
  }

  /** Links the big part, which nothing changes. Does nothing if the copy is there already. */
  private static Path copy(Path from, Path to) throws IOException {
    if (Files.exists(to)) {
      return to;
    }
    var jars = from.resolve("lib/lib");
    try (var files = Files.walk(from)) {
      for (var file : files.filter(each -> !each.startsWith(jars)).toList()) {
        var relative = from.relativize(file);
        if (!relative.startsWith("data") && !relative.startsWith("PLANTED.log")) {
          Files.copy(
              file,
              Files.createDirectories(to.resolve(relative).getParent())
                  .resolve(file.getFileName()));
        }
      }
    }
    Files.createSymbolicLink(to.resolve("lib/lib"), jars.toRealPath());
    return to;
  }

  @Override
  public JavaCommand command() {
    return script(new JavaCommand(home), "kc.sh", start);
  }

  /** One of its scripts, with the same settings. */
  JavaCommand script(JavaCommand command, String name, String... arguments) {
    command.program(home.resolve("bin").resolve(name), arguments);
    variables.forEach(command::variable);
    return command;
  }

  @Override
  public JavaCommand tool(JavaCommand command, String line) {
    var words = line.split(" ", -1);
    return script(command, words[0], words[1])
        .variable("KC_HTTP_PORT", "8080"); // show-config prints it
  }

  /** Runs a command of the administrators' command line. */
  void administer(String... arguments) throws IOException {
    script(new JavaCommand(home), "kcadm.sh", arguments)
        .argument("--config", home.resolve("kcadm.config").toString())
        .succeed();
  }

  void logIn() throws IOException {
    administer(
        "config",
        "credentials",
        "--server",
        "http://127.0.0.1:" + port,
        "--realm",
        "master",
        "--user",
        "PLANTED-admin",
        "--password",
        "PLANTED-secret");
  }

  /** Its first start builds it, in another JVM. */
  @Override
  boolean isUp(JavaProcess process) {
    return super.isUp(process)
        && (isBuilt || process.console().contains("Quarkus augmentation completed"));
  }

  @Override
  public String log(JavaProcess process) {
    return read("PLANTED.log");
  }
}
