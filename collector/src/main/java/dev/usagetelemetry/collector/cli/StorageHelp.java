package dev.usagetelemetry.collector.cli;

final class StorageHelp {

  static final String FOLDER = "The folder with the messages.";
  static final String OPENSEARCH = "The OpenSearch cluster with the messages.";

  private StorageHelp() {}
}
