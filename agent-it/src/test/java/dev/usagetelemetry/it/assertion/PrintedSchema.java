package dev.usagetelemetry.it.assertion;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.Json;
import dev.usagetelemetry.it.process.AgentTool;
import java.io.IOException;
import java.util.List;

/** The JSON Schema of a product's messages, as the jar prints it. */
public final class PrintedSchema {

  private final Schema schema;
  private final String printed;

  public PrintedSchema(String printed) {
    this.printed = printed;
    schema =
        SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
            .getSchema(printed, InputFormat.JSON);
  }

  /**
   * The schema of a profile.
   *
   * @param profile id of a built-in one, or a file
   */
  public static PrintedSchema of(String profile) throws IOException {
    var printed =
        AgentTool.in(Built.target().resolve("dictionary"))
            .succeed("dictionary %s --format json-schema", profile);
    return new PrintedSchema(printed);
  }

  /** The values of its flags and tokens. */
  public List<FieldValue> values() {
    return FieldValue.allowedBy(Json.unquoted(printed));
  }

  /** Checks that every message is valid. */
  public void assertValid(List<String> messages) {
    for (var message : messages) {
      assertThat(schema.validate(message, InputFormat.JSON)).as(message).isEmpty();
    }
  }
}
