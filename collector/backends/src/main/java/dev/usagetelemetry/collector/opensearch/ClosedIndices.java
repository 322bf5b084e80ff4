package dev.usagetelemetry.collector.opensearch;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URLEncoder;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Finds the closed indices, which a search with a wildcard leaves out in silence. The role of
 * {@code publish} may only search, so it cannot list indices. But OpenSearch refuses a search that
 * includes closed indices, and names one of them. The next search excludes that index.
 */
public final class ClosedIndices {

  private static final int MONTH_LENGTH = "2026-11".length();

  private ClosedIndices() {}

  /** Returns the names of all closed indices of messages. */
  public static SortedSet<String> in(Cluster cluster) throws IOException, InterruptedException {
    var closed = new TreeSet<String>();
    var otherMonths = new StringBuilder(Indices.ALL);
    // Goes month by month, because a URL that excludes hundreds of names would be too long.
    for (String index; (index = anyAmong(otherMonths, cluster)) != null; ) {
      var month =
          URLEncoder.encode(index.substring(Math.max(0, index.length() - MONTH_LENGTH)), UTF_8);
      var restOfMonth = new StringBuilder(Indices.ALL + month);
      for (; index != null; index = anyAmong(restOfMonth, cluster)) {
        if (!closed.add(index)) {
          throw new IOException("OpenSearch cannot leave out the closed index " + index);
        }
        restOfMonth.append(",-").append(URLEncoder.encode(index, UTF_8));
      }
      otherMonths.append(",-*").append(month);
    }
    return closed;
  }

  /** Returns the name of one closed index that matches a list of patterns, or null for none. */
  private static @Nullable String anyAmong(CharSequence patterns, Cluster cluster)
      throws IOException, InterruptedException {
    try {
      cluster.post(
          "/" + patterns + "/_search?expand_wildcards=open,closed",
          "{\"query\": {\"match_none\": {}}}",
          DocumentReader.HITS);
      return null;
    } catch (Cluster.IndexClosed refusal) {
      return refusal.index;
    }
  }
}
