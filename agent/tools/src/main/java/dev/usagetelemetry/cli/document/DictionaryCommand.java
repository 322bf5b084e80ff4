package dev.usagetelemetry.cli.document;

import dev.usagetelemetry.cli.Command;
import dev.usagetelemetry.cli.Documents;
import dev.usagetelemetry.cli.NamedProfile;
import dev.usagetelemetry.settings.BadSetting;
import java.io.File;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Documents what a product may send: every field of its profile, and which methods it hooks. */
@picocli.CommandLine.Command(
    name = "dictionary",
    description = "Lists every field that a product may send, with its type and meaning.")
public final class DictionaryCommand extends Command {

  /** The output format. */
  enum Format {
    MARKDOWN,
    JSON_SCHEMA,
    HTML,
    NOTICE,
    RECORD,
    REVIEW,
    FIELDS;

    /** As it is written on the command line. */
    @Override
    public String toString() {
      return word(this);
    }
  }

  @Parameters(
      paramLabel = "PROFILE",
      description = "The id of a built-in profile, such as kafka, or a file.")
  private Path name;

  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      defaultValue = "markdown",
      description = {
        "markdown: tables of the fields and hooks (default)",
        "json-schema: the JSON Schema of the messages",
        "html: a web page",
        "notice: TELEMETRY.md, to put next to your README",
        "record: a record of processing activities",
        "review: answers for a foundation or a security team",
        "fields: the name of the set of fields, and the fields, on one line"
      })
  private Format format;

  @Option(
      names = "--facts",
      paramLabel = "FILE",
      description = {
        "For html, notice, record and review: a JSON object with the facts that only you know:"
            + " controller, contact, purpose, retention, and optionally legalBasis, recipients,"
            + " processor, location, access and figures. Default: those baked into this jar."
      })
  private @Nullable File facts;

  @Option(
      names = "--diff",
      paramLabel = "OLD",
      description = {
        "An older jar or an older profile file. Shows which fields were added, changed or removed."
      })
  private @Nullable File old;

  @Override
  public Integer call() throws BadSetting {
    var processing =
        Processing.of(
            NamedProfile.read(name.toString()),
            facts == null ? VendorFacts.ofThisJar() : VendorFacts.of(facts));
    var profile = processing.dictionary().profile();
    var changes =
        old == null ? "" : OldFields.changes(OldFields.in(old, profile.id()), processing.fields());
    if (old != null && format != Format.REVIEW) {
      out().print(changes);
      return SUCCESS;
    }
    out()
        .print(
            switch (format) {
              case MARKDOWN -> Documents.write("dictionary.md", Dictionary.of(profile));
              case JSON_SCHEMA -> MessageSchema.of(profile);
              case HTML -> Documents.write("what-we-collect.html", processing);
              case NOTICE -> Documents.write("notice.md", processing);
              case RECORD -> Documents.write("record.md", processing);
              case FIELDS -> processing.fields().line() + "\n";
              case REVIEW ->
                  Documents.write(
                      "review.md",
                      Map.of("processing", processing, "changes", changes.stripTrailing()));
            });
    return SUCCESS;
  }
}
