package dev.usagetelemetry.collector.intake;

import com.networknt.schema.Error;
import dev.usagetelemetry.collector.schema.Product;
import java.util.List;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Shortens the versions that early agents sent whole, as agents do today: {@code 2.4.1-custom} is
 * {@code 2.4.1}, and a commit has twelve letters. What is cut off may name a company or a person.
 */
final class EarlierVersions {

  private static final int LETTERS_OF_A_COMMIT = 12;

  private static final Pattern COMMIT = Pattern.compile("[0-9a-f]{13,40}");

  /** No blank, no colon, no slash and no @: with one, a text is something else. */
  private static final Pattern VERSION = Pattern.compile("v?[0-9]+\\.[\\w.+~-]*");

  private EarlierVersions() {}

  /**
   * Shortens what does not match the schema.
   *
   * @return whether there was something to shorten
   */
  static boolean shorten(ObjectNode message, Product product, List<Error> errors) {
    var shortened = false;
    for (var error : errors) {
      var place = error.getInstanceLocation();
      if (error.getKeyword().equals("pattern") && place.getNameCount() > 0) {
        JsonNode parent = message;
        JsonNode schema = product.document();
        for (var i = 0; i < place.getNameCount() - 1; i++) {
          parent = parent.path(String.valueOf(place.getElement(i)));
          schema = schema.path("properties").path(String.valueOf(place.getElement(i)));
        }
        var name = String.valueOf(place.getElement(place.getNameCount() - 1));
        var pattern = schema.path("properties").path(name).path("pattern").asString("");
        var text = parent.path(name).asString("");
        var beginning = beginning(text, Pattern.compile(pattern));
        if (!beginning.isEmpty() && parent instanceof ObjectNode object) {
          object.put(name, beginning);
          shortened = true;
        }
      }
    }
    return shortened;
  }

  /** The longest beginning that fits; an empty text if there is none. */
  private static String beginning(String text, Pattern pattern) {
    if (COMMIT.matcher(text).matches()) {
      var commit = text.substring(0, LETTERS_OF_A_COMMIT);
      return pattern.matcher(commit).find() ? commit : "";
    }
    if (VERSION.matcher(text).matches()) {
      for (var end = text.length() - 1; end > 0; end--) {
        if ("-+_.~".indexOf(text.charAt(end)) >= 0
            && pattern.matcher(text.substring(0, end)).find()) {
          return text.substring(0, end);
        }
      }
    }
    return "";
  }
}
