package dev.usagetelemetry.wiring;

import dev.usagetelemetry.consent.OptIn;
import dev.usagetelemetry.report.FieldSet;
import dev.usagetelemetry.report.ReleasedFields;
import java.io.IOException;
import java.util.Map;
import java.util.Set;

/** All fields that a product may send under the settings of this JVM. */
final class ProductFields implements OptIn.Fields {

  private final AgentContext context;
  private final String profile;

  ProductFields(AgentContext context, String profile) {
    this.context = context;
    this.profile = profile;
  }

  /**
   * Has the type that its caller passes on, so that the JVM can verify that one without this class.
   */
  static OptIn.Fields forOptIn(AgentContext context, String profile) {
    return new ProductFields(context, profile);
  }

  /** None if somebody has overwritten the jar; then nobody can name them any more. */
  FieldSet all() {
    var profiles = context.profiles();
    var settings = context.settings();
    try {
      return FieldSet.of(
          profiles.get(profile), profiles.components(), settings.precision(), settings.ids());
    } catch (IOException unreadableJar) {
      return new FieldSet(Map.of());
    }
  }

  @Override
  public String name() {
    return all().name();
  }

  @Override
  public Set<String> coveredBy(String earlier) {
    var fields = all();
    return FieldSet.find(earlier, context.profiles().history())
        .or(() -> ReleasedFields.find(profile, earlier))
        .or(() -> fields.before(earlier))
        .map(fields::coveredBy)
        .orElse(Set.of());
  }
}
