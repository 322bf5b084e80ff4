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
 * The question whether usage data may be sent, if silence is not consent.
 *
 * <p>Only a clear yes counts. A no or an unclear answer from any source prevents the opt-in,
 * whatever the other sources say. A yes may name a set of fields. Then it covers only these, and
 * later fields and tokens wait until it is renewed.
 */
public final class OptIn {

  private static final int LENGTH_OF_A_NAME = 16;

  private final String variable;
  private final Fields fields;

  /**
   * Asks about one product.
   *
   * @param variable the environment variable that says yes for this product
   * @param fields that would be sent
   */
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

  /** The question about these fields, or about fields that nobody can name. */
  static OptIn about(String variable, @Nullable Fields fields) {
    return new OptIn(variable, fields == null ? () -> "" : fields);
  }

  /** The fields that need a yes. Read only when needed. */
  public interface Fields {

    /** Name of the set; empty if it has no name. */
    String name();

    /** What a yes to an earlier set covers; nothing if nobody knows that set. */
    default Coverage coveredBy(String earlier) {
      return Coverage.NONE;
    }
  }

  /** The answer: a clear yes or none. */
  sealed interface Answer {}

  /**
   * A clear yes.
   *
   * @param by the variable or setting that said it; null for the organization's policy
   * @param earlier null if it covers all of today's fields
   */
  public record Yes(@Nullable Statement by, @Nullable EarlierSet earlier) implements Answer {

    /** Who said it, in words that can end "... by setting". */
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

    /** The line that says how to renew a yes to an earlier set. */
    Optional<LogText> renewal() {
      return Optional.ofNullable(earlier)
          .map(set -> LogLine.EARLIER_OPT_IN.with(set.namedBy().source(), set.today().name()));
    }
  }

  /** A yes that names another set of fields than today's. */
  record EarlierSet(Statement namedBy, Coverage coverage, Fields today) {}

  /**
   * No clear yes.
   *
   * @param notSent the line above each message
   * @param declinedBy what has said no; null if nothing has
   * @param notUnderstood the sources whose answer is neither yes nor no
   */
  public record No(
      LogText notSent, @Nullable Statement declinedBy, List<String> notUnderstood, OptIn question)
      implements Answer {}

  /**
   * Evaluates the answers.
   *
   * @param policy in which the organization may have said yes for everybody
   */
  Answer answer(Collection<Statement> statements, @Nullable Policy policy) {
    var yes = new ArrayList<Statement>();
    var notUnderstood = new ArrayList<String>();
    @Nullable EarlierSet earlier = null;
    for (var each : statements) {
      // Some platforms set a variable to the empty string if nobody has filled it in.
      if (!each.key().equals(Key.OPTIN) || each.value().isEmpty()) {
        continue;
      }
      var word = Typed.word(each.value()).toLowerCase(Locale.ROOT);
      var mayConsent =
          each.authority() == Authority.FULL || each.authority() == Authority.CONSENT_ONLY;
      if (Typed.saysNo(word)) {
        return new No(LogLine.DECLINED.with(each.source()), each, List.of(), this);
      } else if (!mayConsent) {
        if (!Typed.saysYes(word) && word.length() != LENGTH_OF_A_NAME) {
          notUnderstood.add(each.source());
        }
      } else if (Typed.saysYes(word) || isForTheseFields(word)) {
        yes.add(each);
      } else {
        var covered = word.length() == LENGTH_OF_A_NAME ? fields.coveredBy(word) : Coverage.NONE;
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
    return word.length() == LENGTH_OF_A_NAME && word.equals(fields.name());
  }
}
