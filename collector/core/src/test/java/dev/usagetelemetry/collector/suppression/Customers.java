package dev.usagetelemetry.collector.suppression;

import dev.usagetelemetry.collector.JobMq;
import dev.usagetelemetry.collector.Policies;
import dev.usagetelemetry.collector.advisory.Osv;
import dev.usagetelemetry.collector.page.Publication;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** A fleet of JobMQ that is described customer by customer, and its published folder. */
final class Customers {

  /** Only the first version is vulnerable. */
  static final List<String> VERSIONS = List.of("1.0.0", "1.1.0", "1.2.0");

  private static final List<Integer> DAYS_AGO = List.of(29, 3, 2, 1);

  /** How the nodes of a cluster show that they belong together. */
  enum Ids {
    /** Each node lists the ids of all. */
    LINKED,
    /** Each node has a key of its own, and states the size. */
    STORED_KEYS,
    /** Each node says only whether it is the leader. */
    ROLES
  }

  record Node(String version, int java, boolean insecure) {}

  private record Customer(int sinceDaysAgo, List<Node> nodes, Consumer<ObjectNode> change) {}

  /** The files that {@code publish} writes. */
  record Published(JsonNode figures, String page, String metrics) {

    JsonNode product() {
      return figures.at("/products/0");
    }

    JsonNode chart(String id) {
      var charts = product().path("charts").valueStream();
      return charts.filter(chart -> chart.path("id").asString().equals(id)).findAny().orElseThrow();
    }

    /** Returns the texts beside the bars of a chart on the page. */
    String shares(String chart) {
      return page.replaceFirst(
          "(?s).*?data-chart=\"%s\" data-shares=\"(.*?)\".*".formatted(chart), "$1");
    }

    String text() {
      return page.substring(page.indexOf("<body>"), page.indexOf("<script"))
          .replaceAll("<[^>]*>", " ")
          .replaceAll("\\s+", " ");
    }
  }

  private final Ids ids;
  private final List<Customer> customers = new ArrayList<>();

  Customers(Ids ids) {
    this.ids = ids;
  }

  Customers with(int count, List<Node> nodes) {
    return with(count, nodes, _ -> {});
  }

  Customers with(int count, List<Node> nodes, Consumer<ObjectNode> change) {
    IntStream.range(0, count).forEach(_ -> customers.add(new Customer(99, nodes, change)));
    return this;
  }

  Customers withNewcomer(List<Node> nodes) {
    customers.add(new Customer(2, nodes, _ -> {}));
    return this;
  }

  Published publish(Path parent, int minGroup) throws Exception {
    var folder = Files.createTempDirectory(parent, "fleet");
    var product = JobMq.in(folder, schema());
    for (var ago : DAYS_AGO) {
      var messages =
          IntStream.range(0, customers.size()).boxed().flatMap(at -> messages(at, ago).stream());
      product.store(JobMq.TODAY.minusDays(ago), messages.toList());
    }
    var releases =
        VERSIONS.stream().map(each -> "job-mq %s %s".formatted(each, JobMq.TODAY.minusDays(40)));
    var list = Files.write(folder.resolve("versions.txt"), releases.toList());
    var record = Osv.record("CVE-2026-1", "HIGH", "introduced=0 fixed=" + VERSIONS.get(1));
    var advisories =
        Osv.read(
            "job-mq",
            Files.writeString(folder.resolve("osv.json"), record),
            product.products(),
            _ -> {});
    var policy =
        Policies.of(new Threshold(minGroup), List.of(list), product.products(), List.of(), false);
    var figures = product.figures(Policies.withAdvisories(policy, advisories), JobMq.TODAY);
    Publication.write(figures, product.products(), List.of(), false, Map.of(), folder);
    return new Published(
        JsonMapper.shared().readTree(folder.resolve("figures.json")),
        Files.readString(folder.resolve("index.html")),
        Files.readString(folder.resolve("figures.txt")));
  }

  private JsonNode schema() {
    var schema = ids == Ids.STORED_KEYS ? JobMq.withStoredKeys() : JobMq.withDeprecations();
    var settings = schema.withObject("/properties/configuration/properties");
    settings.putObject("insecure").put("type", "boolean");
    settings.putObject("clusterSize").put("type", "integer");
    if (ids == Ids.ROLES) {
      schema
          .withObject("/properties/cluster/properties/nodeState")
          .putArray("enum")
          .add("Leader")
          .add("Follower");
    }
    return schema;
  }

  private List<String> messages(int number, int ago) {
    var customer = customers.get(number);
    var size = ago > customer.sinceDaysAgo() ? 0 : customer.nodes().size();
    var messages = new ArrayList<String>();
    for (var at = 0; at < size; at++) {
      var node = customer.nodes().get(at);
      var message = JsonMapper.shared().createObjectNode();
      message.put("version", node.version()).put("uptime", 60 - ago + ".01:00:00.0000001");
      message.withObject("/environment").put("javaVersion", node.java());
      message.withObject("/configuration").put("insecure", node.insecure());
      message.withObject("/cluster").put("nodeId", id(number, at));
      if (ids == Ids.ROLES) {
        message.withObject("/cluster").put("nodeState", at == 0 ? "Leader" : "Follower");
      } else {
        message.withObject("/configuration").put("clusterSize", size);
      }
      for (var peer = 0; ids == Ids.LINKED && peer < size; peer++) {
        message.withObject("/gossip").put(id(number, peer), "Alive");
      }
      customer.change().accept(message);
      messages.add(message.toString());
    }
    return messages;
  }

  private static String id(int customer, int node) {
    return "%08d-0000-8000-8000-%012d".formatted(customer + 1, node);
  }
}
