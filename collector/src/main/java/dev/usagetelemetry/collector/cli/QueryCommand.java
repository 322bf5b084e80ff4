package dev.usagetelemetry.collector.cli;

import static java.util.stream.Collectors.joining;

import dev.usagetelemetry.collector.figures.Detail;
import dev.usagetelemetry.collector.figures.FiguresMaker;
import dev.usagetelemetry.collector.figures.losses.DayNotes;
import dev.usagetelemetry.collector.figures.losses.Note;
import dev.usagetelemetry.collector.folder.DataFolder;
import dev.usagetelemetry.collector.query.Query;
import dev.usagetelemetry.collector.query.ReadyQuery;
import dev.usagetelemetry.collector.query.ResultTable;
import dev.usagetelemetry.collector.query.TableList;
import dev.usagetelemetry.collector.schema.Products;
import dev.usagetelemetry.collector.store.Archive;
import dev.usagetelemetry.collector.store.ServiceColumns;
import dev.usagetelemetry.collector.store.Snapshot;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Clock;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command {@code query}, which runs a user's SQL or a predefined query on the stored data. */
@Command(
    name = "query",
    description = {
      "Answers a question in SQL, or one of those that --list shows.",
      "",
      "A query reads what the page shows, so a result never tells about a smaller group than the"
          + " page does. With --min-group 1, it also reads the messages, a row for each node and"
          + " day. Use that for your own fleet, and do not publish its results."
    })
final class QueryCommand implements Callable<Integer> {

  @Spec private CommandSpec spec;

  @Parameters(
      arity = "0..1",
      paramLabel = "SQL|NAME",
      description = "A SELECT of DuckDB's SQL, or the name of a ready query.")
  private @Nullable String query;

  @Option(names = "--data", paramLabel = "DIR", description = StorageHelp.FOLDER)
  private @Nullable Path folder;

  @Option(names = "--list", description = "Lists the ready queries.")
  private boolean list;

  @Option(names = "--tables", description = "Lists the tables and their columns.")
  private boolean tables;

  @Option(names = "--product", paramLabel = "NAME", description = "Reads only this product.")
  private @Nullable String product;

  @Option(names = "--csv", description = "Prints comma-separated values, for a spreadsheet.")
  private boolean csv;

  @Mixin private ProductOptions known;

  @Mixin private FigureOptions figureOptions;

  private final Set<Note> printed = new HashSet<>();

  @Override
  public Integer call() throws Exception {
    if (list) {
      ReadyQuery.all().forEach(QueryCommand::describe);
      return 0;
    }
    var messages = folder == null ? null : TypedPath.messages(folder);
    var products = known.products(messages);
    if (tables) {
      System.out.print(
          product == null ? TableList.text() : TableList.text(products.named(product)));
      return 0;
    }
    if (query == null || messages == null) {
      throw new ParameterException(
          spec.commandLine(), query == null ? "give a query, or --list" : "name the --data folder");
    }
    var ready = ReadyQuery.named(query);
    if (ready.isEmpty() && !query.strip().contains(" ")) {
      throw new ParameterException(
          spec.commandLine(), "there is no ready query '" + query + "': --list shows them");
    }
    var sql = ready.map(ReadyQuery::sql).orElse(query);
    var result = answer(sql, ready.isPresent(), messages, products);
    System.out.print(csv ? result.csv() : result.text());
    result.notesFor(sql).forEach(this::print);
    return 0;
  }

  /** Prints a note once. A result has no place for it, so it goes to standard error. */
  private void print(Note note) {
    if (printed.add(note)) {
      var parts = Stream.of("query", note.product(), note.field(), note.words());
      spec.commandLine()
          .getErr()
          .println(parts.filter(part -> !part.isEmpty()).collect(joining(": ")));
    }
  }

  private static void describe(ReadyQuery ready) {
    System.out.printf(
        "%-16s %s%s%n",
        ready.name(), ready.about(), ready.isPrivate() ? " (needs --min-group 1)" : "");
  }

  private ResultTable answer(String sql, boolean isReady, DataFolder messages, Products products)
      throws IOException, SQLException, InterruptedException {
    var today = LocalDate.now(Clock.systemUTC());

    DayNotes.future(messages, today).ifPresent(this::print);
    var policy = figureOptions.policy(products);
    if (!policy.threshold().hidesNothing()) {
      Query.omissions(sql).forEach(each -> spec.commandLine().getErr().println("query: " + each));
    }
    // Compute figures only for the chosen product. The files of other products are not read, so
    // their days would be reported as damaged.
    var chosen = product == null ? products : products.only(List.of(product));
    var maker =
        new FiguresMaker(messages, chosen, policy, Detail.of(table -> Query.mayRead(sql, table)));
    var answering =
        new Query(messages, products, stored -> maker.make(stored, today), policy.threshold());
    Archive.Reading<ResultTable> reading = stored -> answering.answer(sql, stored, today);
    // No ready query selects a label.
    var hidesLabels = policy.threshold().hidesNothing() && !policy.withServices() && !isReady;
    return new Archive(messages, products)
        .read(
            today,
            policy.threshold().hidesNothing(),
            null,
            stored -> {
              DayNotes.missingToday(stored).ifPresent(this::print);
              var wanted = only(stored, products);
              return hidesLabels
                  ? ServiceColumns.hiddenFrom(reading, wanted, messages.scratch())
                  : reading.of(wanted);
            });
  }

  private Snapshot only(Snapshot stored, Products products) {
    if (stored.files().isEmpty()) {
      throw new IllegalArgumentException(
          "there are no messages yet that it can read. For your own product, give --schema."
              + " To read today's messages, add --min-group 1");
    }
    if (product == null) {
      return stored;
    }
    var id = products.named(product).id();
    return stored.withFiles(Map.of(id, stored.filesOf(id)));
  }
}
