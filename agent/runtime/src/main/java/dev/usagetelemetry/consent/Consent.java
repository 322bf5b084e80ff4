package dev.usagetelemetry.consent;

import static java.util.Objects.requireNonNull;

import dev.usagetelemetry.entry.Typed;
import dev.usagetelemetry.model.Endpoint;
import dev.usagetelemetry.model.Format;
import dev.usagetelemetry.model.LogLine;
import dev.usagetelemetry.model.LogText;
import dev.usagetelemetry.model.Policy;
import dev.usagetelemetry.settings.Brand;
import dev.usagetelemetry.settings.Key;
import dev.usagetelemetry.settings.Origin;
import dev.usagetelemetry.settings.Settings;
import dev.usagetelemetry.settings.Statement;
import dev.usagetelemetry.settings.Statement.Authority;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The decision whether messages may be sent. Only {@link #decide} can create a {@link Granted}, and
 * code that sends needs one, so the check cannot be forgotten.
 *
 * <p>An opt-out counts from every source and at any time, and is assumed if a source is unreadable.
 * An opt-in counts only from the operator or the organization's policy, and only at the start.
 */
public sealed interface Consent {

  /** Returns the log line that says why a message is not sent. */
  LogText notSent();

  /** Returns why a message is not sent: the words of {@link #notSent} after "not sent, ". */
  default String because() {
    return notSent().body();
  }

  /**
   * Returns this decision if messages may be sent, else null. Unlike {@code instanceof}, this loads
   * no class.
   */
  default @Nullable Granted asGranted() {
    return null;
  }

  String describe();

  /**
   * Returns what the policy and the opt-in withhold from a message that is sent now or later. If
   * nothing may be sent, nothing is withheld, so that the logged message stays whole.
   */
  default MessageLimits limits() {
    return MessageLimits.NONE;
  }

  /**
   * Returns a log line saying that nothing is sent, if the reason is that the system properties or
   * a running product's own settings, which may opt out, could not be read this time.
   */
  default Optional<LogText> heldBack() {
    return Optional.empty();
  }

  default List<String> unclearOptOuts() {
    return List.of();
  }

  /**
   * Messages may be sent: nobody has opted out, somebody has opted in if that is required, and an
   * endpoint is set. An organization's own collector needs no opt-in.
   */
  final class Granted implements Consent {
    private final Endpoint endpoint;
    private final @Nullable Policy policy;
    private final OptIn.@Nullable Yes yes;

    /** What the current policy grants; null if only the policy of the start has been asked. */
    private final @Nullable Granted now;

    private Granted(
        Endpoint endpoint,
        @Nullable Policy policy,
        OptIn.@Nullable Yes yes,
        @Nullable Granted now) {
      this.now = now;
      this.endpoint = endpoint;
      this.policy = policy;
      this.yes = yes;
    }

    @Override
    public Granted asGranted() {
      return this;
    }

    public boolean hasPolicyEndpoint() {
      return policy != null && policy.endpoint().isPresent();
    }

    /**
     * Returns the message format for the policy's endpoint; empty if the policy sets no endpoint.
     */
    public Optional<Format> policyFormat() {
      return policy != null && hasPolicyEndpoint()
          ? Optional.of(policy.format())
          : Optional.empty();
    }

    /** Returns whether the policy asked for a service label at the start, and still does. */
    public boolean allowsLabel() {
      return !labelVariable().isEmpty()
          && (now == null || now.labelVariable().equals(labelVariable()));
    }

    private String labelVariable() {
      return policy == null ? "" : policy.serviceFrom();
    }

    /** Returns who has opted in, and how; empty if sending needs no opt-in. */
    public Optional<OptIn.Yes> explicitOptIn() {
      return Optional.ofNullable(yes);
    }

    public Endpoint endpoint() {
      return endpoint;
    }

    /**
     * Returns "not sent, since it could not be disclosed", the only reason that is left once
     * consent is granted.
     */
    @Override
    public LogText notSent() {
      return LogLine.NOT_DISCLOSED.with();
    }

    @Override
    public String describe() {
      return hasPolicyEndpoint()
          ? "to the collector of the organization's policy only"
          : yes == null ? "nobody has opted out" : "opted in by " + yes.source();
    }

    @Override
    public MessageLimits limits() {
      return new MessageLimits(policy, yes, now == null ? null : now.limits());
    }
  }

  /**
   * Somebody has opted out, or may have: the agent opens no socket and looks up no host name.
   *
   * @param by the variable, setting or unreadable source that counts as the opt-out
   * @param unclearOptOuts the sources that opt out with a value that is neither true nor false
   * @param hasDeclinedOptIn whether an opt-in is required and {@code by} is an environment variable
   */
  record OptedOut(Statement by, List<String> unclearOptOuts, boolean hasDeclinedOptIn)
      implements Consent {
    public OptedOut {
      unclearOptOuts = List.copyOf(unclearOptOuts);
    }

    /**
     * Returns false if the opt-out is only assumed because the environment, the system properties
     * or a product's own settings are unreadable, or a setting came after premain and cannot be
     * obeyed. Otherwise returns true.
     */
    public boolean isCertain() {
      return by.origin().kind() != Origin.Kind.UNREADABLE_ENVIRONMENT
          && by.origin().kind() != Origin.Kind.LATE_SETTING
          && by.isLasting();
    }

    boolean isByCommand() {
      return by.origin().kind() == Origin.Kind.COMMAND;
    }

    @Override
    public Optional<LogText> heldBack() {
      return by.origin().kind() == Origin.Kind.UNREADABLE_SOURCE
          ? Optional.of(LogLine.HELD_BACK.with(by.source()))
          : Optional.empty();
    }

    @Override
    public LogText notSent() {
      return isByCommand()
          ? LogLine.OPTED_OUT_BY_COMMAND.with()
          : (isCertain() ? LogLine.OPTED_OUT : LogLine.MAY_HAVE_OPTED_OUT).with(by.source());
    }

    @Override
    public String describe() {
      return isCertain() ? "opted out by " + by.source() : "opted out, since " + by.source();
    }
  }

  record NotOptedIn(OptIn.No answer) implements Consent {
    @Override
    public LogText notSent() {
      return answer.notSent();
    }

    @Override
    public String describe() {
      return "not opted in, " + because();
    }
  }

  /** The date in the setting {@code until} has come, so nothing is sent. */
  record Over(LocalDate until) implements Consent {
    @Override
    public LogText notSent() {
      return LogLine.ENDED_MEANWHILE.with(until.toString());
    }

    @Override
    public String describe() {
      return "the collection ended on " + until;
    }
  }

  /** Nobody has opted out, but the organization's policy forbids sending. */
  record Forbidden() implements Consent {
    @Override
    public LogText notSent() {
      return LogLine.FORBIDDEN.with();
    }

    @Override
    public String describe() {
      return "forbidden by the policy of the organization";
    }
  }

  /** The current policy allows messages, but none that the policy of the start allows too. */
  record PolicyChanged() implements Consent {
    @Override
    public LogText notSent() {
      return LogLine.POLICY_CHANGED.with();
    }

    @Override
    public String describe() {
      return "nothing is sent, " + because();
    }
  }

  /**
   * Only an endpoint is missing, so a ledger's copy of the message may be sent later. This is no
   * record, whose generated methods would cost a starting server metaspace.
   */
  final class NoEndpoint implements Consent {
    private final @Nullable Policy policy;
    private final OptIn.@Nullable Yes yes;
    private final @Nullable Consent now;

    public NoEndpoint(@Nullable Policy policy, OptIn.@Nullable Yes yes, @Nullable Consent now) {
      this.policy = policy;
      this.yes = yes;
      this.now = now;
    }

    @Override
    public MessageLimits limits() {
      return new MessageLimits(policy, yes, now == null ? null : now.limits());
    }

    @Override
    public LogText notSent() {
      return LogLine.NO_ENDPOINT.with();
    }

    @Override
    public String describe() {
      return "no endpoint is set";
    }
  }

  /**
   * Returns whether an opt-in is required. Any source of settings can require it, and no other
   * source can undo that.
   */
  static boolean isOptInRequired(Collection<Statement> statements, @Nullable Policy policy) {
    return (policy != null && policy.requiresOptIn()) || requiresOptIn(statements, null);
  }

  private static boolean requiresOptIn(Collection<Statement> statements, @Nullable Authority by) {
    for (var each : statements) {
      if (each.key().equals(Key.CONSENT)
          && Brand.requiresOptIn(each.value())
          && (by == null || by == each.authority())) {
        return true;
      }
    }
    return false;
  }

  /**
   * Decides whether messages may be sent. Any opt-out wins over any opt-in, even the policy's.
   * Missing consent is reported before a missing endpoint, since a message that only lacks an
   * endpoint may be sent later.
   *
   * @param statements the settings and opt-out variables from all sources so far
   * @param policy the organization's policy; null if there is none
   * @param profile the id of the profile that reports
   * @param question the request for an opt-in if {@link #isOptInRequired}; else null
   * @param now in milliseconds since 1970; the setting {@code until} takes effect at midnight UTC
   */
  static Consent decide(
      Collection<Statement> statements,
      Settings settings,
      @Nullable Policy policy,
      String profile,
      @Nullable OptIn question,
      long now) {
    var isOptInRequired = isOptInRequired(statements, policy);
    // Declining the opt-in (optin=false) counts as an opt-out if no opt-in is required, or if
    // another copy of the agent or a property set after premain requires one.
    var decliningOptsOut = !isOptInRequired || requiresOptIn(statements, Authority.OPT_OUT_ONLY);
    var out = new ArrayList<Statement>(0);
    var notUnderstood = new ArrayList<String>(0);
    for (var each : statements) {
      if (each.optsOut() || (decliningOptsOut && each.declines())) {
        out.add(each);
        if (each.optsOut() && !Typed.saysYes(each.value())) {
          notUnderstood.add(each.exactSource());
        }
      }
    }
    if (!out.isEmpty()) {
      return new OptedOut(out.get(0), notUnderstood, isOptInRequired && out.get(0).isByVariable());
    }
    var own = policy == null ? Optional.<Endpoint>empty() : policy.endpoint();
    if (policy != null && own.isEmpty() && !policy.allowsSending(profile, settings.endpoint())) {
      return new Forbidden();
    }
    var until = settings.until();
    if (until.isPresent() && TimeUnit.MILLISECONDS.toDays(now) >= until.get().toEpochDay()) {
      return new Over(until.get());
    }
    var answer = isOptInRequired ? requireNonNull(question).answer(statements, policy) : null;
    // Without an opt-in, messages may still go to the organization's own collector, unless somebody
    // has explicitly declined.
    if (answer instanceof OptIn.No no && !(own.isPresent() && no.declinedBy() == null)) {
      return new NotOptedIn(no);
    }
    if (own.isPresent()) {
      return new Granted(own.get(), policy, null, null);
    }
    return settings.endpoint().isPresent()
        ? new Granted(settings.endpoint().get(), policy, (OptIn.Yes) answer, null)
        : new NoEndpoint(policy, (OptIn.Yes) answer, null);
  }

  /**
   * Combines the decisions under the policy of the start and under the current policy. The result
   * allows only what both allow, so a changed policy can neither allow more nor redirect.
   */
  static Consent ofBoth(Consent atStart, Consent now) {
    var first = atStart.asGranted();
    var second = now.asGranted();
    if (first != null && second != null && first.endpoint.leadsTo(second.endpoint)) {
      return new Granted(first.endpoint, first.policy, first.yes, second);
    } else if (first == null && !(atStart instanceof NoEndpoint)) {
      return atStart;
    } else if (second == null && !(now instanceof NoEndpoint)) {
      return now;
    }
    return second == null && atStart instanceof NoEndpoint none
        ? new NoEndpoint(none.policy, none.yes, now)
        : new PolicyChanged();
  }
}
