package dev.usagetelemetry.it.host;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.artifact.WebArchive;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Ports;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** A Tomcat from the distribution, with its own base directory. */
public final class Tomcat implements RealServer {

  private final Run run;
  private final Path home;
  private final Path base;
  private final List<Integer> ports = Ports.free(4);
  private String executor = "";
  private String connectorAttributes = "";
  private String connectorContent =
      "<UpgradeProtocol className=\"org.apache.coyote.http2.Http2Protocol\"/>";
  private String extraConnectors = "";
  private String engineContent = "";

  public Tomcat(Run run, Path directory) throws IOException {
    this.run = run;
    this.home = home(run.version());
    this.base = directory.resolve("PLANTED-base");
  }

  public static Path home(String version) throws IOException {
    return Artifacts.distribution("org.apache.tomcat", "tomcat", version, "tar.gz", "");
  }

  @Override
  public String id() {
    return "tomcat";
  }

  @Override
  public String version() {
    return run.version();
  }

  /** The base URL of its applications. */
  public String url() {
    return "http://127.0.0.1:" + ports.get(0);
  }

  public int clusterPort() {
    return ports.get(3);
  }

  /** Leaves its HTTP connector with HTTP/1.1, as in the distribution. */
  public Tomcat withoutHttp2() {
    connectorContent = "";
    return this;
  }

  /** Gives its HTTP connector the threads of an executor of the service. */
  public Tomcat withSharedExecutor(int maxThreads) {
    executor = "<Executor name=\"PLANTED-pool\" maxThreads=\"%s\"/>".formatted(maxThreads);
    connectorAttributes = "executor=\"PLANTED-pool\"";
    return this;
  }

  /** Gives its HTTP connector virtual threads. */
  public Tomcat withVirtualThreads() {
    connectorAttributes = "useVirtualThreads=\"TRUE\"";
    return this;
  }

  public Tomcat withAjp() {
    extraConnectors +=
        "<Connector address=\"127.0.0.1\" protocol=\"AJP/1.3\" port=\"%s\" secretRequired=\"false\"/>"
            .formatted(Ports.free(1).get(0));
    return this;
  }

  /**
   * Adds a connector with TLS.
   *
   * @param keyStore PKCS #12
   */
  public Tomcat withTls(Path keyStore, String password) {
    extraConnectors += TLS.formatted(ports.get(2), keyStore, password);
    return this;
  }

  /**
   * Makes it one of two nodes in a cluster.
   *
   * @param manager class that replicates the sessions, {@code DeltaManager} or {@code
   *     BackupManager}
   */
  public Tomcat inClusterWith(int ownNumber, int otherNumber, int otherPort, String manager) {
    engineContent = CLUSTER.formatted(manager, ownNumber, otherPort, otherNumber, clusterPort());
    return this;
  }

  /** Sets the level on each handler of its log. A level on the loggers would be the simple case. */
  public Tomcat loggingWarningsOnly() throws IOException {
    prepare();
    var file = base.resolve("conf/logging.properties");
    Files.writeString(
        file, Files.readString(file).replaceAll("(Handler\\.level *=).*", "$1 WARNING"));
    return this;
  }

  /** Replaces what it says about its version, as guides to hardening advise. */
  public Tomcat withServerInfo(String properties) throws IOException {
    var folder = Files.createDirectories(base.resolve("lib/org/apache/catalina/util"));
    Files.writeString(folder.resolve("ServerInfo.properties"), properties);
    return this;
  }

  /** Deploys an application, whether or not Tomcat is running. */
  public Tomcat deploy(String name, WebArchive application) throws IOException {
    application.write(Files.createDirectories(webapps()).resolve(name + ".war"));
    return this;
  }

  public void undeploy(String name) throws IOException {
    Files.delete(webapps().resolve(name + ".war"));
  }

  private Path webapps() {
    return base.resolve("webapps");
  }

  @Override
  public JavaCommand command() throws IOException {
    return script("run");
  }

  @Override
  public JavaCommand tool(JavaCommand command, String line) throws IOException {
    return script(command, line);
  }

  /** {@code catalina.sh} with the environment of this base. */
  public JavaCommand script(String... arguments) throws IOException {
    return script(new JavaCommand(base), arguments);
  }

  /** Makes a command run the script. */
  public JavaCommand script(JavaCommand command, String... arguments) throws IOException {
    prepare();
    return command
        .program(home.resolve("bin/catalina.sh"), arguments)
        .variable("CATALINA_HOME", home.toString())
        .variable("CATALINA_BASE", base.toString())
        .variable("JRE_HOME", run.jdk().toString())
        .variable("CATALINA_OPTS", HEAP);
  }

  /** The script with the agent in CATALINA_OPTS, as the documentation recommends. */
  public JavaCommand scriptWithAgentInCatalinaOpts(String settings) throws IOException {
    return script("run")
        .variable("CATALINA_OPTS", HEAP + " -javaagent:" + Built.agent() + "=" + settings);
  }

  /** Tomcat's own main class, as the script starts it, for measurements of the JVM. */
  public JavaCommand bootstrap(String... arguments) throws IOException {
    prepare();
    return new JavaCommand(base)
        .on(run.jdk())
        .option("-Dcatalina.home=" + home, "-Dcatalina.base=" + base)
        .option("-Djava.util.logging.config.file=" + base.resolve("conf/logging.properties"))
        .option("-Djava.util.logging.manager=org.apache.juli.ClassLoaderLogManager")
        .main(
            home.resolve("bin/bootstrap.jar")
                + File.pathSeparator
                + home.resolve("bin/tomcat-juli.jar"),
            "org.apache.catalina.startup.Bootstrap",
            arguments);
  }

  @Override
  public void awaitUp(JavaProcess process) {
    process.awaitOnConsole("Server startup");
  }

  /** Starts one of the commands above; returns when Tomcat says that it is up. */
  public JavaProcess start(JavaCommand command) throws IOException {
    var process = command.start();
    awaitUp(process);
    return process;
  }

  @Override
  public String log(JavaProcess process) throws IOException {
    return log();
  }

  /** The diagnostic log. */
  public String log() throws IOException {
    try (var logs = Files.newDirectoryStream(base.resolve("logs"), "catalina.*.log")) {
      return Files.readString(logs.iterator().next());
    }
  }

  private void prepare() throws IOException {
    for (var folder : List.of("conf", "logs", "temp", "webapps", "work")) {
      Files.createDirectories(base.resolve(folder));
    }
    for (var file : List.of("logging.properties", "web.xml", "catalina.properties")) {
      var copy = base.resolve("conf").resolve(file);
      if (!Files.exists(copy)) {
        Files.copy(home.resolve("conf").resolve(file), copy);
        if (file.equals("logging.properties")) {
          Files.writeString(copy, NO_WARNING_BY_CHANCE, StandardOpenOption.APPEND);
        }
      }
    }
    Files.writeString(
        base.resolve("conf/server.xml"),
        SERVER.formatted(
            ports.get(1),
            executor,
            ports.get(0),
            connectorAttributes,
            connectorContent,
            extraConnectors,
            engineContent));
  }

  private static final String HEAP = "-Xmx256m";

  /** Tomcat warns if a SecureRandom takes 100 ms, so two runs on a busy machine would differ. */
  private static final String NO_WARNING_BY_CHANCE =
      "\norg.apache.catalina.util.SessionIdGeneratorBase.level = SEVERE\n";

  private static final String SERVER =
      """
      <?xml version="1.0" encoding="UTF-8"?>
      <Server port="%s" shutdown="SHUTDOWN" address="127.0.0.1">
        <GlobalNamingResources>
          <Resource name="jdbc/PLANTED-source" auth="Container" type="javax.sql.DataSource"
              driverClassName="org.h2.Driver" url="jdbc:h2:mem:x"/>
        </GlobalNamingResources>
        <Service name="Catalina">
          %s
          <Connector address="127.0.0.1" port="%s" protocol="HTTP/1.1" %s>%s</Connector>
          %s
          <Engine name="Catalina" defaultHost="planted-host" jvmRoute="PLANTED-route">
            %s
            <Host name="planted-host" appBase="webapps" unpackWARs="true" autoDeploy="true"
                backgroundProcessorDelay="1"/>
          </Engine>
        </Service>
      </Server>
      """;

  private static final String TLS =
      """
      <Connector address="127.0.0.1" port="%s" protocol="HTTP/1.1" SSLEnabled="true">
        <SSLHostConfig>
          <Certificate certificateKeystoreFile="%s" certificateKeystorePassword="%s"/>
        </SSLHostConfig>
      </Connector>
      """;

  private static final String CLUSTER =
      """
      <Cluster className="org.apache.catalina.ha.tcp.SimpleTcpCluster" channelSendOptions="8">
        <Manager className="org.apache.catalina.ha.session.%s"/>
        <Channel className="org.apache.catalina.tribes.group.GroupChannel">
          <Membership className="org.apache.catalina.tribes.membership.StaticMembershipService">
            <LocalMember className="org.apache.catalina.tribes.membership.StaticMember"
                domain="d" uniqueId="{0,1,2,3,4,5,6,7,8,9,10,11,12,13,14,%s}"/>
            <Member className="org.apache.catalina.tribes.membership.StaticMember" port="%s"
                host="127.0.0.1" domain="d" uniqueId="{0,1,2,3,4,5,6,7,8,9,10,11,12,13,14,%s}"/>
          </Membership>
          <Receiver className="org.apache.catalina.tribes.transport.nio.NioReceiver"
              address="127.0.0.1" port="%s" autoBind="0" selectorTimeout="5000" maxThreads="6"/>
          <Sender className="org.apache.catalina.tribes.transport.ReplicationTransmitter">
            <Transport className="org.apache.catalina.tribes.transport.nio.PooledParallelSender"/>
          </Sender>
          <Interceptor className="org.apache.catalina.tribes.group.interceptors.TcpPingInterceptor"/>
          <Interceptor className="org.apache.catalina.tribes.group.interceptors.TcpFailureDetector"/>
        </Channel>
        <Valve className="org.apache.catalina.ha.tcp.ReplicationValve" filter=""/>
        <ClusterListener className="org.apache.catalina.ha.session.ClusterSessionListener"/>
      </Cluster>
      """;
}
