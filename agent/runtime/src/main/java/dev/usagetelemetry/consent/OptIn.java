package dev.usagetelemetry.consent;

import dev.usagetelemetry.entry.Typed;
import dev.usagetelemetry.model.LogLine;
import dev.usagetelemetry.model.LogText;
import dev.usagetelemetry.model.Policy;
import dev.usagetelemetry.report.Coverage;
import dev.usagetelemetry.settings.Key;
import dev.usagetelemetry.settings.Statement;
import dev.usagetelemetry.settings.Statement.Authority;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The request for an opt-in, for a product that may send nothing without explicit consent.
 *
 * <p>An opt-in may name a set of fields. What later releases add is then not sent until the opt-in
 * is renewed.
 */
public final class OptIn {

  private static final int FIELD_SET_NAME_LENGTH = 16;

  private final String variable;
  private final Fields fields;

  public OptIn(String variable, Fields fields) {
    this.variable = variable;
    this.fields = fields;
  }

  public String variable() {
    return variable;
  }

  public Fields fields() {
    return fields;
  }

  /**
   * Creates the request for an opt-in to these fields. If they are null, only an unlimited opt-in
   * such as {@code true} counts.
   */
  static OptIn about(String variable, @Nullable Fields fields) {
    return new OptIn(variable, fields == null ? () -> "" : fields);
  }

  /** The set of fields that needs an opt-in. It is computed only when needed. */
  public interface Fields {

    /**
     * Returns the name (a hash) of the set, which an operator can give as the value of the opt-in;
     * empty if it has none.
     */
    String name();

    /**
     * Returns the current fields that an earlier release's set, given by its name (a hash), also
     * had; none if the name is unknown.
     */
    default Coverage coveredBy(String earlier) {
      return Coverage.NONE;
    }
  }

  sealed interface Result {}

  /**
   * A clear opt-in.
   *
   * @param by the variable or setting that opted in; null for the organization's policy
   * @param earlier the earlier set of fields that the opt-in is limited to; null if it covers all
   *     of today's fields
   */
  public record Yes(@Nullable Statement by, @Nullable EarlierSet earlier) implements Result {

    String source() {
      return by == null ? "optin in the policy of your organization" : by.source();
    }

    boolean isByVariable() {
      return by != null && by.isByVariable();
    }

    boolean covers(String field) {
      return earlier == null || earlier.coverage().covers(field);
    }

    boolean covers(String field, String token) {
      return earlier == null || earlier.coverage().covers(field, token);
    }

    Optional<LogText> renewal() {
      return Optional.ofNullable(earlier)
          .map(set -> LogLine.EARLIER_OPT_IN.with(set.namedBy().source(), set.today().name()));
    }
  }

  /** An earlier release's set of fields to which an opt-in is limited. */
  record EarlierSet(Statement namedBy, Coverage coverage, Fields today) {}

  /**
   * Nobody has clearly opted in to telemetry.
   *
   * @param notSent the log line that says why a message is not sent
   * @param declinedBy the setting that declined; null if there is none
   * @param notUnderstood the sources whose value is neither true nor false
   */
  public record No(
      LogText notSent, @Nullable Statement declinedBy, List<String> notUnderstood, OptIn question)
      implements Result {}

  /**
   * Decides whether somebody has clearly opted in. A refusal or an unclear value of {@code optin}
   * in any source prevents that.
   *
   * @param policy the organization's policy, which may opt in for all its servers
   */
  Result answer(Collection<Statement> statements, @Nullable Policy policy) {
    var yes = new ArrayList<Statement>();
    var notUnderstood = new ArrayList<String>();
    @Nullable EarlierSet earlier = null;
    for (var each : statements) {
      // Skip other settings, and an empty opt-in: some platforms set a variable to the empty string
      // if nobody has filled it in.
      if (!each.key().equals(Key.OPTIN) || each.value().isEmpty()) {
        continue;
      }
      var word = Typed.word(each.value()).toLowerCase(Locale.ROOT);
      var mayConsent =
          each.authority() == Authority.FULL || each.authority() == Authority.CONSENT_ONLY;
      if (Typed.saysNo(word)) {
        return new No(LogLine.DECLINED.with(each.source()), each, List.of(), this);
      } else if (!mayConsent) {
        if (!Typed.saysYes(word) && word.length() != FIELD_SET_NAME_LENGTH) {
          notUnderstood.add(each.source());
        }
      } else if (Typed.saysYes(word) || isForTheseFields(word)) {
        yes.add(each);
      } else {
        var covered =
            word.length() == FIELD_SET_NAME_LENGTH ? fields.coveredBy(word) : Coverage.NONE;
        if (covered.fields().isEmpty()) {
          notUnderstood.add(each.source());
        } else {
          yes.add(each);
        }
        earlier =
            new EarlierSet(
                each, earlier == null ? covered : covered.and(earlier.coverage()), fields);
      }
    }

    if (!notUnderstood.isEmpty()) {
      var notSent = LogLine.UNCLEAR_OPT_IN.with(notUnderstood.get(0));
      return new No(notSent, null, List.copyOf(notUnderstood), this);
    }
    if (!yes.isEmpty()) {
      return new Yes(yes.get(0), earlier);
    }
    return policy != null && policy.optsIn()
        ? new Yes(null, null)
        : new No(LogLine.NOT_OPTED_IN.with(), null, List.of(), this);
  }

  private boolean isForTheseFields(String word) {
    return word.length() == FIELD_SET_NAME_LENGTH && word.equals(fields.name());
  }
}
