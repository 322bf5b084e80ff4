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
 * Whether messages may be sent. Only {@link #decide} decides this, and only it can create a {@link
 * Granted}. Code that sends needs a {@code Granted}, so code that has not asked for consent does
 * not compile. The agent, {@code status}, {@code explain} and {@code ledger send} all ask through
 * {@code ConsentState}.
 *
 * <p>Three rules carry it. Precedence is for values only. A "no" counts from every place and at any
 * time, and stays until the restart. A "yes" counts from the operator's places and from the start
 * only. A source that cannot be read counts as a "no" until it can.
 */
public sealed interface Consent {

  /** The line above a message that is not sent in this state. */
  LogText notSent();

  /** The words of that line after "not sent, ". */
  default String because() {
    return notSent().body();
  }

  /**
   * This state if messages may be sent, else null. Unlike {@code instanceof}, it loads no class.
   */
  default @Nullable Granted asGranted() {
    return null;
  }

  /** The state in words, for an operator and for a ledger. */
  String describe();

  /**
   * Whether one field is in the part of a message that may be sent. If nothing may be sent, the
   * message stays whole.
   *
   * @param field with its section, such as {@code cluster.nodeState}
   */
  default boolean covers(String field) {
    return true;
  }

  /** Whether a token may be sent in a field that it {@link #covers}. */
  default boolean coversToken(String field, String token) {
    return true;
  }

  /** How to say yes to today's fields, if messages are sent under a yes to an earlier set. */
  default Optional<LogText> renewal() {
    return Optional.empty();
  }

  /** The line below a disclosure, if a product that runs has given no answer. */
  default Optional<LogText> heldBack() {
    return Optional.empty();
  }

  /** The sources that opt out although their value is neither yes nor no. */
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

    private Granted(Endpoint endpoint, @Nullable Policy policy, OptIn.@Nullable Yes yes) {
      this.endpoint = endpoint;
      this.policy = policy;
      this.yes = yes;
    }

    @Override
    public Granted asGranted() {
      return this;
    }

    /** Whether the endpoint comes from the organization's policy. */
    public boolean hasPolicyEndpoint() {
      return policy != null && policy.endpoint().isPresent();
    }

    /** The format that the policy's endpoint takes; empty if the endpoint is not the policy's. */
    public Optional<Format> policyFormat() {
      return policy != null && hasPolicyEndpoint()
          ? Optional.of(policy.format())
          : Optional.empty();
    }

    /** Who has opted in, and how; empty if silence is consent. */
    public Optional<OptIn.Yes> explicitOptIn() {
      return Optional.ofNullable(yes);
    }

    /** The only endpoint to which messages may be posted. */
    public Endpoint endpoint() {
      return endpoint;
    }

    /** With consent, only a missing disclosure holds a message back before it is logged. */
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
    public boolean covers(String field) {
      return (policy == null || policy.allowsSectionOf(field))
          && (yes == null || yes.covers(field));
    }

    @Override
    public boolean coversToken(String field, String token) {
      return yes == null || yes.covers(field, token);
    }

    @Override
    public Optional<LogText> renewal() {
      return yes == null ? Optional.empty() : yes.renewal();
    }
  }

  /**
   * Somebody has opted out: the agent opens no socket and looks up no name.
   *
   * @param by the variable or setting that decided
   * @param unclearOptOuts the sources whose value is neither yes nor no; each counts as opted out
   * @param hasDeclinedOptIn whether an opt-in is required here, and an environment variable has
   *     opted out
   */
  record OptedOut(Statement by, List<String> unclearOptOuts, boolean hasDeclinedOptIn)
      implements Consent {
    /** Copies the list. */
    public OptedOut {
      unclearOptOuts = List.copyOf(unclearOptOuts);
    }

    /** Whether somebody has really opted out; false if a source only cannot be read or obeyed. */
    public boolean isCertain() {
      return by.origin().kind() != Origin.Kind.UNREADABLE_ENVIRONMENT
          && by.origin().kind() != Origin.Kind.LATE_SETTING
          && by.isLasting();
    }

    @Override
    public Optional<LogText> heldBack() {
      return by.origin().kind() == Origin.Kind.UNREADABLE_PRODUCT_SETTING
          ? Optional.of(LogLine.HELD_BACK.with(by.source()))
          : Optional.empty();
    }

    @Override
    public LogText notSent() {
      return (isCertain() ? LogLine.OPTED_OUT : LogLine.MAY_HAVE_OPTED_OUT).with(by.source());
    }

    @Override
    public String describe() {
      return isCertain() ? "opted out by " + by.source() : "opted out, since " + by.source();
    }
  }

  /** An opt-in is required here, and nobody has clearly said yes to the question. */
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

  /** The collection has reached its end date. */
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

  /** Nobody has opted out, but no endpoint is set. */
  record NoEndpoint() implements Consent {
    @Override
    public LogText notSent() {
      return LogLine.NO_ENDPOINT.with();
    }

    @Override
    public String describe() {
      return "no endpoint is set";
    }
  }

  /** Whether an opt-in is required: any place can demand it, and no other can undo that. */
  static boolean isAsked(Collection<Statement> statements, Settings settings) {
    return (settings.policy().isPresent() && settings.policy().get().requiresOptIn())
        || asks(statements, null);
  }

  /** Whether a source with this authority demands an opt-in; if it is null, any source. */
  private static boolean asks(Collection<Statement> statements, @Nullable Authority by) {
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
   * Decides whether messages may be sent. Any "no" wins over any "yes", and over a missing
   * endpoint. A missing opt-in also wins over a missing endpoint: a message that only lacks an
   * endpoint may be sent later, but one without consent may not.
   *
   * @param statements by anybody, until now, with what the {@link ProductVariables} say
   * @param settings with the endpoint and the organization's policy: it may forbid sending or
   *     replace a missing yes, but never overrules a "no"
   * @param profile id of the profile that reports
   * @param question needed if {@link #isAsked}; else null
   * @param now in milliseconds since 1970; a collection ends at midnight UTC
   */
  static Consent decide(
      Collection<Statement> statements,
      Settings settings,
      String profile,
      @Nullable OptIn question,
      long now) {
    var policy = settings.policy().orElse(null);
    var isAsked = isAsked(statements, settings);
    // An operator who declines need not know that nobody asks, or that two copies do.
    var isNoOptOut = !isAsked || asks(statements, Authority.OPT_OUT_ONLY);
    var out = new ArrayList<Statement>(0);
    var notUnderstood = new ArrayList<String>(0);
    for (var each : statements) {
      if (each.optsOut() || (isNoOptOut && each.declines())) {
        out.add(each);
        if (each.optsOut() && !Typed.saysYes(each.value())) {
          notUnderstood.add(each.exactSource());
        }
      }
    }
    if (!out.isEmpty()) {
      return new OptedOut(out.get(0), notUnderstood, isAsked && out.get(0).isByVariable());
    }
    var own = policy == null ? Optional.<Endpoint>empty() : policy.endpoint();
    if (policy != null && own.isEmpty() && !policy.allowsSending(profile, settings.endpoint())) {
      return new Forbidden();
    }
    var until = settings.until();
    if (until.isPresent() && TimeUnit.MILLISECONDS.toDays(now) >= until.get().toEpochDay()) {
      return new Over(until.get());
    }
    var answer = isAsked ? requireNonNull(question).answer(statements, policy) : null;
    // An organization's own collector needs no yes, but a "no" counts.
    if (answer instanceof OptIn.No no && !(own.isPresent() && no.declinedBy() == null)) {
      return new NotOptedIn(no);
    }
    if (own.isPresent()) {
      return new Granted(own.get(), policy, null);
    }
    return settings.endpoint().isPresent()
        ? new Granted(settings.endpoint().get(), policy, (OptIn.Yes) answer)
        : new NoEndpoint();
  }
}
