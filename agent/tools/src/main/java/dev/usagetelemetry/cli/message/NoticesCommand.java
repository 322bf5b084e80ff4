package dev.usagetelemetry.cli.message;

import dev.usagetelemetry.cli.BuiltIn;
import dev.usagetelemetry.cli.Command;
import dev.usagetelemetry.cli.NamedProfile;
import dev.usagetelemetry.debug.SwallowedErrors;
import dev.usagetelemetry.model.Endpoint;
import dev.usagetelemetry.model.Policy;
import dev.usagetelemetry.notice.Notices;
import dev.usagetelemetry.notice.Standing;
import dev.usagetelemetry.settings.BadSetting;
import dev.usagetelemetry.settings.Brand;
import dev.usagetelemetry.settings.ProcessValues;
import dev.usagetelemetry.settings.Settings;
import dev.usagetelemetry.transmit.NoticeRequest;
import dev.usagetelemetry.transmit.Outcome;
import dev.usagetelemetry.transmit.Transmission;
import dev.usagetelemetry.version.PlacedVersion;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Fetches the notices for a person who asks, whether anybody has opted out or not. */
@picocli.CommandLine.Command(
    name = "notices",
    description = {
      "Asks the endpoint for advisories, newer releases and the end of support.",
      "It sends neither a message nor your version. It exits with 1 if an advisory affects that"
          + " version, or if its support has ended."
    })
public final class NoticesCommand extends Command {

  @Parameters(
      index = "0",
      paramLabel = "PRODUCT",
      description = "The product's id, such as tomcat.")
  private String product;

  @Parameters(index = "1", paramLabel = "VERSION", description = "The version that you run.")
  private String version;

  @Option(
      names = "--endpoint",
      paramLabel = "URL",
      description = "The URL to ask. Default: the endpoint of this jar or of the environment.")
  private @Nullable String endpoint;

  @Override
  public Integer call() throws BadSetting {
    var id = product.strip().toLowerCase(Locale.ROOT);
    if (!id.matches("[a-z][a-z0-9-]*")) {
      throw usageError("PRODUCT is not an id, such as tomcat");
    }
    var placed =
        PlacedVersion.ofServer(version.strip())
            .orElseThrow(() -> usageError("VERSION is not that of a release, such as 10.1.30"));
    var settings = Settings.read(null, process(), Brand.read());
    var today = LocalDate.now(ZoneOffset.UTC);
    var standing = fetch(id, settings).about(placed, today);
    var name = settings.product().orElseGet(() -> nameOf(id));
    print(standing, name, placed, today);
    var support = standing.support();
    var advisories = standing.advisories();
    return (advisories != null && !advisories.isEmpty())
            || (support != null && support.hasEnded(today))
        ? FAILURE
        : SUCCESS;
  }

  private ProcessValues process() {
    try {
      return endpoint == null
          ? ProcessValues.ofThisProcess()
          : new WithEndpoint(ProcessValues.ofThisProcess(), Endpoint.of(endpoint.strip()));
    } catch (IllegalArgumentException problem) {
      throw usageError("--endpoint " + problem.getMessage());
    }
  }

  private static String nameOf(String id) {
    return BuiltIn.ids().contains(id) ? NamedProfile.read(id).product() : id;
  }

  /** An organization's policy decides whom its machines may contact, also here. */
  private Notices fetch(String id, Settings settings) {
    var policy = settings.policy();
    var ofPolicy = policy.flatMap(Policy::endpoint);
    var asked =
        ofPolicy
            .or(settings::endpoint)
            .orElseThrow(() -> usageError("no endpoint is set: name one with --endpoint"));
    if (ofPolicy.isEmpty()
        && policy.isPresent()
        && !policy.get().allowsSending(id, Optional.of(asked))) {
      throw new Failed("the policy of your organization forbids contacting " + asked);
    }
    var request =
        new NoticeRequest(
            id, ofPolicy.isPresent() ? policy.orElseThrow().headers() : settings.headers());
    var outcome =
        new Transmission(System::getenv, SwallowedErrors.discarding()).fetch(asked, request);
    if (outcome instanceof Outcome.Failed failed) {
      throw new Failed("could not ask " + asked + ": " + failed.reason());
    }
    return ((Outcome.Delivered) outcome)
        .notices()
        .orElseThrow(() -> new Failed(asked + " has no notices about " + id));
  }

  private void print(Standing standing, String name, PlacedVersion placed, LocalDate today) {
    var advisories = standing.advisories();
    if (advisories == null) {
      out().printf("The endpoint does not say whether an advisory affects %s %s.%n", name, placed);
    } else if (advisories.isEmpty()) {
      out().printf("No known advisory affects %s %s.%n", name, placed);
    }
    for (var line : standing.lines(name, "", today)) {
      out().println(Character.toUpperCase(line.body().charAt(0)) + line.body().substring(1) + ".");
    }
    var support = standing.support();
    if (support != null && support.ends() != null && !standing.losesSupportSoon(today)) {
      out().println("Its support ends on " + support.ends() + ".");
    }
    if (advisories != null && !advisories.isEmpty()) {
      out().println(Standing.BY_NUMBER + ".");
      out().printf("%n%-22s%-10s%s%n", "advisory", "severity", "fixed in");
      for (var each : advisories) {
        var fix = each.fixFor(placed).map(String::valueOf).orElse("-");
        var id = each.id().isEmpty() ? "-" : each.id();
        out().printf("%-21s %-10s%s%n", id, each.severity().word(), fix);
      }
    }
  }
}
