package dev.usagetelemetry.collector.schema;

import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.exc.UnexpectedEndOfInputException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;

/** The syntax and the error messages of JSON files that a user downloads, and may then edit. */
public final class DownloadedJson {

  private DownloadedJson() {}

  /** Returns a factory for parsers that allow comments and trailing commas. */
  public static JsonFactory factory(StreamReadConstraints limits) {
    return JsonFactory.builder()
        .enable(
            JsonReadFeature.ALLOW_JAVA_COMMENTS,
            JsonReadFeature.ALLOW_YAML_COMMENTS,
            JsonReadFeature.ALLOW_TRAILING_COMMA)
        .streamReadConstraints(limits)
        .build();
  }

  /**
   * Returns a parser's error as a phrase to append to the file's name.
   *
   * @param excess what the caller's limits forbid, such as "too many values"
   */
  public static String fault(JacksonException failure, String excess) {
    if (failure instanceof UnexpectedEndOfInputException) {
      return " ends in the middle of its JSON: download it again";
    } else if (failure instanceof StreamConstraintsException) {
      return " is nested too deeply, or has " + excess;
    }
    var at = failure.getLocation();
    var place =
        at == null ? "" : ", line %d, column %d,".formatted(at.getLineNr(), at.getColumnNr());
    return place + (TextFile.isMalformedUtf8(failure) ? TextFile.NOT_UTF_8 : " is not valid JSON");
  }
}
