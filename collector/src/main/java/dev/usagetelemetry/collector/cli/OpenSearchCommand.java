package dev.usagetelemetry.collector.cli;

import dev.usagetelemetry.collector.opensearch.SetupDocument;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/**
 * The command {@code opensearch}, which prints the index template and the roles that {@code store}
 * and {@code publish} need.
 */
@Command(
    name = "opensearch",
    description = "Prints the index template and the roles that OpenSearch needs.")
final class OpenSearchCommand implements Callable<Integer> {

  @Parameters(
      paramLabel = "WHAT",
      description = "${COMPLETION-CANDIDATES}: the index template, or the role of a user.")
  private SetupDocument preparation;

  @Mixin private ProductOptions known;

  @Override
  public Integer call() throws Exception {
    System.out.println(preparation.json(known.products()));
    return 0;
  }
}
