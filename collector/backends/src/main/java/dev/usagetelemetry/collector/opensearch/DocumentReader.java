package dev.usagetelemetry.collector.opensearch;

import static java.util.stream.Collectors.joining;

import dev.usagetelemetry.collector.store.DayStore;
import dev.usagetelemetry.collector.store.NotStored;
import dev.usagetelemetry.collector.store.StoredMessage;
import java.io.IOException;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import tools.jackson.databind.JsonNode;

/**
 * Reads the messages in OpenSearch, day by day, and those of a node in the order of their arrival.
 */
public final class DocumentReader {

  private static final int AT_A_TIME = 5_000;

  /** By default, OpenSearch leaves out the documents of a failed shard and answers 200. */
  private static final String WHOLE = "?allow_partial_search_results=false";

  private static final String HITS = "/hits/hits";

  private static final String DAYS =
      """
      {"size": 0, "aggs": {"product": {"terms": {"field": "product", "size": 1000},
        "aggs": {"day": {"terms": {"field": "day", "format": "yyyy-MM-dd", "size": 5000}}}}}}
      """;

  /**
   * A document never moves in this order, so the paging needs no snapshot. One that a release up to
   * 1.1.0 wrote has no offset, and comes first.
   */
  private static final String NEXT =
      """
      {"size": %d, "track_total_hits": false, "_source": true, "query": {"term": {"day": "%s"}},
        "sort": ["node", {"%s": {"missing": -1, "unmapped_type": "long"}}], "search_after": %s}
      """;

  private final Cluster cluster;

  public DocumentReader(Cluster cluster) {
    this.cluster = cluster;
  }

  /** Copies all messages. */
  public void copy(DayStore to) throws IOException, SQLException, NotStored, InterruptedException {
    for (var day : days().entrySet()) {
      to.begin(day.getKey());
      for (var product : day.getValue()) {
        copy(product, day.getKey(), to);
      }
    }
  }

  /** Products by the days on which they reported, in order. */
  private Map<LocalDate, List<String>> days() throws IOException, InterruptedException {
    var days = new TreeMap<LocalDate, List<String>>();
    var found = cluster.post("/" + Indices.ALL + "/_search" + WHOLE, DAYS, HITS);
    for (var product : found.at("/aggregations/product/buckets")) {
      for (var day : product.at("/day/buckets")) {
        days.computeIfAbsent(
                LocalDate.parse(day.path("key_as_string").asString()), none -> new ArrayList<>())
            .add(product.path("key").asString());
      }
    }
    return days;
  }

  private void copy(String product, LocalDate day, DayStore to)
      throws IOException, SQLException, NotStored, InterruptedException {
    var path = "/" + Indices.of(product, day) + "/_search" + WHOLE;
    var messages = new ArrayList<StoredMessage>();
    var last = "[\"\", -1]";
    do {
      messages.clear();
      for (var hit :
          cluster
              .post(path, NEXT.formatted(AT_A_TIME, day, DocumentWriter.OFFSET, last), HITS)
              .at(HITS)) {
        last = hit.path("sort").toString();
        var node = UUID.fromString(hit.at("/sort/0").asString());
        messages.add(new StoredMessage(product, node, body(hit.path("_source"))));
      }
      to.store(day, messages);
    } while (messages.size() == AT_A_TIME);
  }

  private static String body(JsonNode document) {
    return document.has("message")
        ? document.path("message").toString()
        : document
            .path(DocumentWriter.UNINDEXED)
            .valueStream()
            .map(JsonNode::stringValue)
            .collect(joining());
  }
}
