package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.process.ClientProgram;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/** A standalone HBase, or a server that joins it. */
final class HBase extends LoggedServer {

  private final String mainClass;
  private final int zooKeeper;
  private final Path data;
  private final boolean joins;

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

  @Override
  public JavaCommand command() throws IOException {
    var ports = Ports.free(2);
    var configuration =
        configure(
            "conf/hbase-site.xml",
            Map.of(
                "distributed", joins,
                "data", data,
                "zookeeper", zooKeeper,
                "master", ports.get(0),
                "regionserver", ports.get(1)));
    return java(TO_FILE)
        .option("-Xmx400m")
        .main(
            configuration.getParent() + ":" + classPath(),
            "org.apache.hadoop.hbase." + mainClass,
            "start");
  }

  ClientProgram client() throws IOException {
    return client("HBaseClient", Integer.toString(zooKeeper));
  }
}
