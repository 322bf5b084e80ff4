package dev.usagetelemetry.cli.message;

import dev.usagetelemetry.cli.BuiltIn;
import dev.usagetelemetry.cli.Command;
import dev.usagetelemetry.cli.NamedProfile;
import dev.usagetelemetry.debug.SwallowedErrors;
import dev.usagetelemetry.model.Endpoint;
import dev.usagetelemetry.model.Policy;
import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.notice.Exposure;
import dev.usagetelemetry.notice.Notices;
import dev.usagetelemetry.notice.PackageNames;
import dev.usagetelemetry.notice.Standing;
import dev.usagetelemetry.notice.Support;
import dev.usagetelemetry.report.RunningVersion;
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
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The command {@code notices}, which asks the endpoint about a version's advisories and end of
 * support. It ignores opt-outs, because the user has asked explicitly and no telemetry message is
 * sent.
 */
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
    var profile = Optional.of(id).filter(BuiltIn.ids()::contains).map(NamedProfile::read);
    var running =
        new RunningVersion(
            id,
            settings.product().or(() -> profile.map(Profile::product)).orElse(id),
            placed.toString(),
            profile.map(Profile::packages).orElse(List.of()));
    printVerdicts(standing, running, today);
    if (standing.exposure() instanceof Exposure.Affected affected) {
      printAdvisories(affected, placed, running.packages());
    }
    return standing.exposure() instanceof Exposure.Affected || standing.support().hasEnded(today)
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

  /**
   * Fetches the product's notices. The organization's policy applies here too: it may name another
   * endpoint, or forbid the request.
   */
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
      throw new Failed("could not ask " + asked + ": " + failed.failure());
    }
    var answer = (Outcome.Delivered) outcome;
    if (answer.isUnread()) {
      throw new Failed("the answer of " + asked + " is incomplete, too long or no JSON object");
    }
    return answer.notices().orElseThrow(() -> new Failed(asked + " has no notices about " + id));
  }

  private void printVerdicts(Standing standing, RunningVersion running, LocalDate today) {
    if (standing.exposure() == Exposure.NoFinding.NOT_CHECKED) {
      out()
          .printf(
              "The endpoint does not say whether an advisory affects %s.%n", running.describe());
    } else if (standing.exposure() == Exposure.NoFinding.CLEAR) {
      out().printf("No known advisory affects %s.%n", running.describe());
    }
    for (var line : standing.lines(running, "", today)) {
      out().println(Character.toUpperCase(line.body().charAt(0)) + line.body().substring(1) + ".");
    }
    var support = standing.support();
    if (support == Support.Undated.NOT_CHECKED) {
      out().println("The endpoint does not say whether it has support.");
    } else if (support.lasts(today)) {
      out()
          .println(
              support instanceof Support.Ends ends
                  ? "Its support ends on " + ends.day() + "."
                  : "It has support.");
    }
    out().println("Not checked: the components and libraries that run in it.");
  }

  private void printAdvisories(
      Exposure.Affected affected, PlacedVersion placed, List<String> packages) {
    out().println(Standing.BY_NUMBER + ".");
    out().println();
    var hasPackages =
        affected.advisories().stream()
            .anyMatch(each -> PackageNames.of(each, packages).isPresent());
    printRow("advisory", "severity", "fixed in", hasPackages ? "package" : "");
    for (var each : affected.advisories()) {
      printRow(
          each.id().isEmpty() ? "-" : each.id(),
          each.severity().word(),
          each.fixFor(placed).map(String::valueOf).orElse("-"),
          PackageNames.of(each, packages).orElse(""));
    }
  }

  private void printRow(String id, String severity, String fix, String packages) {
    out().println("%-21s %-10s%-17s %s".formatted(id, severity, fix, packages).stripTrailing());
  }
}
