package dev.usagetelemetry.wiring;

import dev.usagetelemetry.model.Policy;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Finds what has no effect in an organization's policy. */
final class PolicyNotes {

  private PolicyNotes() {}

  /** A line for each such item. */
  static List<String> about(Policy policy, AgentContext context) throws IOException {
    var notes = new ArrayList<String>();
    if (context.settings().hasUntrustedPolicy()) {
      notes.add("any local user could have written the policy, so it cannot redirect or opt in");
    }
    var endpoint = context.settings().endpoint();
    if (endpoint.isPresent() && !policy.allows(endpoint.get())) {
      notes.add("the policy lists other endpoints than " + endpoint.get());
    }
    for (var section : policy.sections()) {
      if (!hasSection(section, context)) {
        notes.add("the policy lists the section \"" + section + "\", which no product has");
      }
    }
    return notes;
  }

  /** Reads every profile if there is none, which only a policy with a mistake costs. */
  private static boolean hasSection(String name, AgentContext context) throws IOException {
    for (var id : context.profiles().ids()) {
      for (var field : new ProductFields(context, id).all().fields().keySet()) {
        if (field.split("\\.", 2)[0].equalsIgnoreCase(name)) {
          return true;
        }
      }
    }
    return false;
  }
}
