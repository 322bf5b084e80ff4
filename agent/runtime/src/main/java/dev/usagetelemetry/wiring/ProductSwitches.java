package dev.usagetelemetry.wiring;

import dev.usagetelemetry.model.Head;
import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.recognize.Server;
import dev.usagetelemetry.report.SwitchReader;
import dev.usagetelemetry.settings.Origin;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Asks the products in this JVM whether their own switch opts out. Only a product that has one
 * loads this class.
 *
 * <p>The switch of the product that reports stops the message. That of a product inside it only
 * takes that product out, unless it speaks for the whole JVM: a maker who embeds Hazelcast turns
 * its telemetry off, and that is no operator's "no" to the maker.
 */
final class ProductSwitches {

  private final AgentContext context;
  private final Map<String, Profile> profiles = new HashMap<>();
  private final Map<String, SwitchReader> readers = new HashMap<>();

  /** By the id of the profile. A "no" stays until the restart. */
  private final Map<String, Origin> refusals = new HashMap<>();

  ProductSwitches(AgentContext context) {
    this.context = context;
  }

  /** Tells the state of consent if the switch of a running server stops a product's messages. */
  synchronized void consult(Server server, Head reporting) throws IOException {
    var profile = profile(server);
    if (profile.id().equals(reporting.id())
        || profile.optOut().filter(Profile.OptOut::isForWholeJvm).isPresent()) {
      refusal(server, profile).ifPresent(context.consent()::recordOptOut);
    }
  }

  /** Whether a running server has to stay out of another product's message. */
  synchronized boolean excludes(Server server) throws IOException {
    return refusal(server, profile(server)).isPresent();
  }

  private Profile profile(Server server) throws IOException {
    var known = profiles.get(server.profile());
    if (known == null) {
      known = context.profiles().get(server.profile());
      profiles.put(server.profile(), known);
    }
    return known;
  }

  private Optional<Origin> refusal(Server server, Profile profile) {
    var optOut = profile.optOut();
    if (optOut.isPresent() && !refusals.containsKey(profile.id())) {
      var reader =
          readers.computeIfAbsent(profile.id(), id -> new SwitchReader(context.swallowed()));
      var readings = new ServerReaders(context, server).readings(profile, false);
      var position = reader.read(() -> readings.holds(optOut.get().condition()));
      var setting = profile.head().optOutSetting().orElseThrow();
      if (position instanceof SwitchReader.OptsOut) {
        refusals.put(profile.id(), Origin.named(Origin.Kind.PRODUCT_SETTING, setting));
      } else if (position instanceof SwitchReader.Unknown unknown && server.isRunning()) {
        // A server that has stopped meanwhile sends nothing anyway, and may start again.
        var name = setting + " (" + unknown.why() + ")";
        refusals.put(profile.id(), Origin.named(Origin.Kind.UNREADABLE_PRODUCT_SETTING, name));
      }
    }
    return Optional.ofNullable(refusals.get(profile.id()));
  }
}
