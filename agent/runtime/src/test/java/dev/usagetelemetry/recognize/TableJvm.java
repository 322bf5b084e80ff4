package dev.usagetelemetry.recognize;

import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.settings.Brand;
import dev.usagetelemetry.settings.FakeProcess;
import dev.usagetelemetry.settings.Settings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A JVM with the built-in profiles, as one row of a table describes it. Its setup is a list of
 * words: settings such as {@code product=Mine}, {@code brand:ID} for a vendor's jar, {@code
 * main:CLASS}, {@code short:ID} for an operator's short profile, and {@code RANK:ID} for an
 * operator's profile with a start. The id {@code named} is the server that {@code product} names.
 */
final class TableJvm {

  private static final String PROFILE =
      """
      { "id": "%s", "product": "Any", "rank": "%s", "message": {},
        "capture": { "server": { "on": "exit of a.B.c()" %s } } }
      """;

  final Map<String, Server> servers = new LinkedHashMap<>();
  final FakeProcess process = new FakeProcess();
  final Settings settings;
  final Profiles profiles;

  TableJvm(@Nullable String setup, Path folder) throws Exception {
    var arguments = new StringBuilder("interval=1d");
    var brand = "";
    for (var word : setup == null ? new String[0] : setup.split(" ", -1)) {
      var kind = word.substring(0, word.indexOf(':') + 1);
      var value = word.substring(kind.length());
      switch (kind) {
        case "" -> arguments.append(',').append(value);
        case "brand:" -> brand = value;
        case "main:" -> process.properties.put("sun.java.command", value);
        case "short:" -> write(folder, value, "product", "");
        default -> write(folder, value, kind.replace(":", ""), ", \"means\": \"started\"");
      }
    }
    settings =
        Settings.read(arguments.toString(), process, Map.of(Brand.PROFILES_OF_THE_BRAND, brand));
    try (var files = Files.list(folder)) {
      var given = files.map(Path::toFile).toList();
      profiles = Profiles.read(given, NamedServer.of(settings), Optional.empty());
    }
  }

  private static void write(Path folder, String id, String rank, String means) throws Exception {
    Files.writeString(folder.resolve(id + ".json"), PROFILE.formatted(id, rank, means));
  }

  /** Adds a server whose classes are loaded. */
  Server load(String name) throws Exception {
    var id = name.equals("named") ? NamedServer.ID : name;
    var server = servers.computeIfAbsent(id, Server::new);
    profiles.get(id).hooks().forEach(server::recordPlaced);
    return server;
  }

  /** Adds a server that has started, with this object as its open socket if it keeps any. */
  Server start(String name) throws Exception {
    var server = load(name);
    for (var hook : server.hooks()) {
      if (hook.meaning() == Hook.Meaning.STARTED && server.acceptSignal(hook)) {
        server.captured().keep(hook, getClass(), this);
      }
    }
    server.started();
    return server;
  }

  ServerChoice choice() {
    return new ServerChoice(profiles, servers, settings, process);
  }
}
