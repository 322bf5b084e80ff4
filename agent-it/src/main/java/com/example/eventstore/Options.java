package com.example.eventstore;

import java.nio.file.Path;

/**
 * The configuration of the node.
 *
 * @param cluster how it joins others
 * @param application everything else
 */
record Options(Cluster cluster, Application application) {

  /** The configuration that the reference message shows. */
  static Options of(Path dataDirectory) {
    return new Options(
        new Cluster(1, "node-1"),
        new Application(dataDirectory, true, true, false, ProjectionType.NONE));
  }

  /**
   * @param clusterSize how many nodes the cluster is meant to have
   * @param nodeName name of the node in the administrator's console
   */
  record Cluster(int clusterSize, String nodeName) {}

  /**
   * @param dataDirectory where the chunks are
   * @param enableAtomPubOverHttp the old protocol over HTTP
   * @param enableExternalTcp the old protocol over TCP
   * @param insecure without TLS and without users
   * @param runProjections which projections run
   */
  record Application(
      Path dataDirectory,
      boolean enableAtomPubOverHttp,
      boolean enableExternalTcp,
      boolean insecure,
      ProjectionType runProjections) {}

  /** Which projections run. */
  enum ProjectionType {
    NONE,
    SYSTEM,
    ALL
  }
}
