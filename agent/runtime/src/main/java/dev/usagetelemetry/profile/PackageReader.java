package dev.usagetelemetry.profile;

import dev.usagetelemetry.model.Field.Vocabulary;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

final class PackageReader {

  private static final Pattern URL =
      Pattern.compile(
          "pkg:(maven/[\\w.-]+/|(?!maven/)[a-z][a-z0-9.-]*/([\\w.%~-]+/){0,9})([\\w.%~-]+\\*?|\\*)");

  private PackageReader() {}

  static List<String> urls(Jsonc json) throws ProfileException {
    var urls = new ArrayList<String>();
    for (var url : Keys.strings(json)) {
      if (!URL.matcher(url.text()).matches()) {
        throw url.error(
            "each item of \"packages\" is a package URL without a version, such as pkg:maven/com.example/server");
      }
      urls.add(url.text());
    }
    return urls;
  }

  static Map<String, List<String>> byToken(Jsonc json, Vocabulary listed) throws ProfileException {
    if (!(json instanceof Jsonc.Obj object)) {
      throw json.error(
          "a list of versions names \"packages\" for each token, as in { \"Mail\": [\"pkg:maven/com.example/mail\"] }");
    }
    var packages = new LinkedHashMap<String, List<String>>();
    for (var member : object.members().entrySet()) {
      var token = member.getKey();
      if (!listed.all().contains(token)) {
        throw member
            .getValue()
            .error(
                "\""
                    + token
                    + "\" is not a token of this list"
                    + NearestKey.hint(token, listed.all()));
      }
      packages.put(token, urls(member.getValue()));
    }
    return packages;
  }
}
