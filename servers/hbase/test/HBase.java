package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.process.ClientProgram;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A standalone HBase, or a server that joins it. */
final class HBase extends LoggedServer {

  private final String mainClass;
  private final int zooKeeper;
  private final Path data;
  private final boolean joins;
  private final SiteSettings settings = new SiteSettings();
  private final List<String> options = new ArrayList<>();

  private HBase(Run run, Path directory, String mainClass, String up, int zooKeeper, Path data) {
    super("hbase", run, directory, up);
    this.mainClass = mainClass;
    this.zooKeeper = zooKeeper;
    this.data = data;
    this.joins = !data.startsWith(directory);
  }

  /** A master, a region server and a ZooKeeper in one process. */
  static HBase standalone(Run run, Path directory) {
    var data = directory.resolve("PLANTED-data");
    var up = "Master has completed initialization";
    return new HBase(run, directory, "master.HMaster", up, Ports.free(1).get(0), data);
  }

  /** Another region server of the same cluster. */
  HBase regionServer(Path directory) {
    var mainClass = "regionserver.HRegionServer";
    return new HBase(run(), directory, mainClass, "Serving as ", zooKeeper, data);
  }

  /** Another master of the same cluster, which waits until the first is gone. */
  HBase backupMaster(Path directory) {
    var up = "Another master is the active master";
    return new HBase(run(), directory, "master.HMaster", up, zooKeeper, data);
  }

  /** Adds settings, one {@code key=value} in each line. */
  HBase with(String lines) {
    settings.add(lines);
    return this;
  }

  /** Makes it log in, and demand the same of its users. */
  HBase with(Kerberos kerberos) {
    options.add(kerberos.option());
    return with(
        """
        hadoop.security.authentication=KERBEROS
        hbase.security.authentication=KERBEROS
        hbase.master.keytab.file=%1$s
        hbase.master.kerberos.principal=%2$s
        hbase.regionserver.keytab.file=%1$s
        hbase.regionserver.kerberos.principal=%2$s
        """
            .formatted(kerberos.keytab(), Kerberos.PRINCIPAL));
  }

  @Override
  public JavaCommand command() throws IOException {
    var ports = Ports.free(2);
    var configuration =
        configure(
            "conf/hbase-site.xml",
            Map.of(
                "distributed",
                joins,
                "data",
                data,
                "settings",
                settings.asXml(),
                "zookeeper",
                zooKeeper,
                "master",
                ports.get(0),
                "regionserver",
                ports.get(1)));
    // Hadoop's classes look here for the way to log in.
    Files.copy(configuration, configuration.resolveSibling("core-site.xml"));
    return java(TO_FILE)
        .option("-Xmx400m")
        .option(options.toArray(String[]::new))
        .main(
            configuration.getParent() + ":" + classPath(),
            "org.apache.hadoop.hbase." + mainClass,
            "start");
  }

  ClientProgram client() throws IOException {
    return client("HBaseClient", Integer.toString(zooKeeper));
  }
}
