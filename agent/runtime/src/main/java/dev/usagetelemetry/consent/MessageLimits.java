package dev.usagetelemetry.consent;

import dev.usagetelemetry.model.Endpoint;
import dev.usagetelemetry.model.LogText;
import dev.usagetelemetry.model.Policy;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What an organization's policy and a limited opt-in let a message contain, and where the policy
 * lets it go.
 *
 * @param yes the opt-in; null if none is needed
 * @param now the limits of the current policy, which apply in addition to those of the start
 */
public record MessageLimits(
    @Nullable Policy policy, OptIn.@Nullable Yes yes, @Nullable MessageLimits now) {

  static final MessageLimits NONE = new MessageLimits(null, null, null);

  /**
   * Returns whether the policy and the opt-in allow a field.
   *
   * @param field the field with its section, such as {@code cluster.nodeState}
   */
  public boolean covers(String field) {
    return (policy == null || policy.allowsSectionOf(field))
        && (yes == null || yes.covers(field))
        && (now == null || now.covers(field));
  }

  /**
   * Returns true unless the opt-in is limited to an earlier release's fields and does not cover
   * this token (a word from the profile's fixed list) in this field.
   */
  public boolean coversToken(String field, String token) {
    return (yes == null || yes.covers(field, token))
        && (now == null || now.coversToken(field, token));
  }

  /**
   * Returns the log line that says how to opt in to the current fields, if the opt-in is limited to
   * an earlier release's fields.
   */
  public Optional<LogText> renewal() {
    var ofStart = yes == null ? Optional.<LogText>empty() : yes.renewal();
    return ofStart.isPresent() || now == null ? ofStart : now.renewal();
  }

  /** Returns the only endpoints to which a message may go; empty if no policy names any. */
  public List<Endpoint> endpoints() {
    var current = now == null ? List.<Endpoint>of() : now.endpoints();
    if (policy == null) {
      return current;
    } else if (policy.endpoint().isPresent()) {
      return List.of(policy.endpoint().get());
    }
    return current.isEmpty()
        ? List.copyOf(policy.endpoints())
        : current.stream().filter(policy::allows).toList();
  }
}
