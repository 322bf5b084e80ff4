package dev.usagetelemetry.it.server;

import org.junit.jupiter.api.Test;

/** Runs an unmodified Apache Flink cluster from its published artifacts. */
class FlinkIT extends ServerTrial<Flink> {

  FlinkIT() {
    super("flink", "job-manager", 2, Flink::jobManager);
  }

  @Override
  void use(RunningServer<Flink> node) throws Exception {
    try (var worker =
        RunningServer.launch(node.server().taskManager(directory.resolve("worker")))) {
      worker.awaitRole("task-manager");
      try (var client = node.server().client()) {
        client.execute("run");
        node.awaitNext(
            "{slots: {count: 2, freeCount: 1}, jobs: {count: 1}, configuration: {clusterSize: 1}}");
        worker.awaitNext("{tasks: {localCount: 1}}");
        client.execute("cancel");
        node.awaitNext("{jobs: {count: 0}}");
      }
      worker.assertPromisesKept();
    }
  }

  @Test
  void older_keys_and_other_spellings_count_as_they_do_for_flink() throws Exception {
    var server =
        server(newest(), directory)
            .with(
                "state.backend=RocksDB",
                "jobmanager.scheduler=ADAPTIVE",
                "high-availability.type=None");
    try (var node = RunningServer.start(server)) {
      node.awaitNext(
          "{configuration: {stateBackend: 'RocksDb', adaptiveScheduler: true, highAvailability: false}}");
      node.assertPromisesKept();
    }
  }
}
