package dev.usagetelemetry.collector;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.usagetelemetry.collector.figures.Figures;
import dev.usagetelemetry.collector.figures.FiguresMaker;
import dev.usagetelemetry.collector.figures.days.PublicationPolicy;
import dev.usagetelemetry.collector.folder.DataFolder;
import dev.usagetelemetry.collector.intake.MessageReader;
import dev.usagetelemetry.collector.intake.UnknownFields;
import dev.usagetelemetry.collector.query.Query;
import dev.usagetelemetry.collector.query.ResultTable;
import dev.usagetelemetry.collector.schema.Products;
import dev.usagetelemetry.collector.store.Archive;
import dev.usagetelemetry.collector.store.DayFiles;
import dev.usagetelemetry.collector.store.StoredMessage;
import dev.usagetelemetry.collector.suppression.Threshold;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A vendor's product with every kind of count, and a folder of its messages. */
public final class JobMq {

  /** The tests of the module above use it too, and run in that module's folder. */
  public static final Path SCHEMA =
      Path.of(Files.isDirectory(Path.of("core")) ? "core" : "", "src/test/resources/job-mq.json");

  public static final LocalDate TODAY = LocalDate.of(2026, 11, 27);

  private final Products products;
  private final DataFolder data;
  private final MessageReader reader;

  public JobMq(Path folder, Path schema) throws IOException {
    this.products = KnownComponents.with(List.of(schema)).only(List.of("job-mq"));
    this.data = DataFolder.in(folder);
    this.reader = new MessageReader(products, new UnknownFields(new SimpleMeterRegistry()));
  }

  /** Its schema with each kind of deprecation: a flag, a count, a tally, a token of each. */
  public static JsonNode withDeprecations() {
    var schema = JsonMapper.shared().readTree(SCHEMA);
    var flag = schema.withObject("/properties/configuration/properties/webSocketTls");
    flag.put("deprecated", true).withObject("/$defs/removal").put("const", "9.0");
    flag.withObject("/$defs/instead").put("const", "Use <b>TLS.");
    for (var path : List.of("backups", "jobs", "logins/properties/Stomp")) {
      schema.withObject("/properties/" + path).put("deprecated", true);
    }
    var words = schema.withArray("/properties/environment/properties/linuxDistribution/anyOf");
    words.addObject().put("const", "Debian").put("deprecated", true);
    words.addObject();
    return schema;
  }

  /** Its schema with the deprecations, for a profile that has {@code pseudonymKey.storedIn}. */
  public static JsonNode withStoredKeys() {
    var schema = withDeprecations();
    schema.withObject("/$defs/ids").put("const", "process");
    schema.withObject("/$defs/key").put("const", "stored");
    return schema;
  }

  /** Returns the product with another schema, which is written into the folder beside the data. */
  public static JobMq in(Path folder, JsonNode schema) throws IOException {
    var file = Files.writeString(folder.resolve("job-mq.json"), schema.toString());
    return new JobMq(folder.resolve("data"), file);
  }

  public Products products() {
    return products;
  }

  public DataFolder data() {
    return data;
  }

  public MessageReader reader() {
    return reader;
  }

  /** Stores messages as if they had arrived over HTTP. */
  public void store(LocalDate day, List<String> messages) throws Exception {
    var stored = new ArrayList<StoredMessage>();
    for (var message : messages) {
      stored.add(reader.read("job-mq", message.getBytes(UTF_8)));
    }
    try (var store = DayFiles.withoutExpiry(data, products)) {
      store.store(day, stored);
    }
  }

  public Figures figures(PublicationPolicy policy, LocalDate today) throws Exception {
    var maker = new FiguresMaker(data, products, policy);
    return new Archive(data, products).read(today, null, files -> maker.make(files, today));
  }

  public ResultTable ask(String sql, int minGroup) throws Exception {
    var maker = new FiguresMaker(data, products, Policies.of(new Threshold(minGroup)));
    var query = new Query(data, products, days -> maker.make(days, TODAY), new Threshold(minGroup));
    return new Archive(data, products).read(TODAY, null, files -> query.answer(sql, files, TODAY));
  }
}
