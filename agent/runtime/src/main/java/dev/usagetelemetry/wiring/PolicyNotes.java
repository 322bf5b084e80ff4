package dev.usagetelemetry.wiring;

import dev.usagetelemetry.model.LogLine;
import dev.usagetelemetry.model.LogText;
import dev.usagetelemetry.model.Policy;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Finds the entries of an organization's policy file that have no effect or are suspicious. */
final class PolicyNotes {

  private PolicyNotes() {}

  static List<LogText> about(Policy policy, AgentContext context) throws IOException {
    var notes = new ArrayList<LogText>();
    if (context.settings().hasUntrustedPolicy()) {
      notes.add(LogLine.UNTRUSTED_POLICY.with());
    }
    if (!policy.serviceFrom().isEmpty() && context.settings().service().isEmpty()) {
      notes.add(LogLine.NO_SERVICE_LABEL.with(policy.serviceFrom()));
    }
    var endpoint = context.settings().endpoint();
    if (endpoint.isPresent() && !policy.allows(endpoint.get())) {
      notes.add(LogLine.ENDPOINT_NOT_IN_POLICY.with(endpoint.get().toString()));
    }
    for (var section : policy.sections()) {
      if (!hasSection(section, context)) {
        notes.add(LogLine.UNKNOWN_SECTION.with(section));
      }
    }
    return notes;
  }

  /**
   * Returns whether any profile's message has this top-level key, ignoring case. A miss reads every
   * profile, but only a mistake in the policy causes one.
   */
  private static boolean hasSection(String name, AgentContext context) throws IOException {
    for (var id : context.profiles().ids()) {
      for (var field : new ProductFields(context, id).withEveryComponent().fields().keySet()) {
        if (field.split("\\.", 2)[0].equalsIgnoreCase(name)) {
          return true;
        }
      }
    }
    return false;
  }
}
