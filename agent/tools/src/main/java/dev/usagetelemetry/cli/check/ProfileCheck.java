package dev.usagetelemetry.cli.check;

import dev.usagetelemetry.cli.classfile.JavaType;
import dev.usagetelemetry.cli.classfile.ResolvedType.Missing;
import dev.usagetelemetry.cli.resolve.ComparisonCheck;
import dev.usagetelemetry.cli.resolve.Finding;
import dev.usagetelemetry.cli.resolve.MeaningfulText;
import dev.usagetelemetry.cli.resolve.PathNotes;
import dev.usagetelemetry.cli.resolve.Paths;
import dev.usagetelemetry.model.Expr;
import dev.usagetelemetry.model.Field;
import dev.usagetelemetry.model.Field.Alternatives;
import dev.usagetelemetry.model.Field.Vocabulary;
import dev.usagetelemetry.model.FieldKind;
import dev.usagetelemetry.model.LogDeclaration;
import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.profile.ExprText;
import dev.usagetelemetry.profile.PerElementLets;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Checks a profile against several versions of its server.
 *
 * <p>These are errors: no hook sees the start, no version has a value, or a value has the wrong
 * type. The check also reports a value that only some versions have, since a renamed field looks
 * like that; only people know whether it was renamed. An alternative that no version has is a note.
 * If class files cannot tell, as for a member of an {@code Object}, the expression is accepted, and
 * a note says how far it could be followed.
 */
public final class ProfileCheck {

  /** Begins the JSON path of a let. */
  private static final String LET = "let.";

  private final Profile profile;
  private final Versions versions;
  private final List<Finding> findings = new ArrayList<>();
  private final CommonCauses causes = new CommonCauses();
  private final ResultTypeCheck endings;

  private final UncheckedNames unchecked = new UncheckedNames();
  private final Set<String> reportedAtLets = new HashSet<>();

  private int checked;
  private int partlyFollowed;

  /**
   * Reads the classes of each version.
   *
   * @param versions the places of the classes, by version
   * @throws IOException if a place cannot be read, or has no class in it
   */
  public ProfileCheck(Profile profile, Map<String, List<Path>> versions) throws IOException {
    this.profile = profile;
    this.versions = Versions.of(profile, versions);
    this.endings = new ResultTypeCheck(this.versions);
  }

  /** Everything that was found. */
  public List<Finding> findings() {
    if (versions.size() == 0) {
      findings.addAll(ForbiddenSteps.in(profile));
    } else {
      checked += profile.hooks().size();
      findings.addAll(CaptureCheck.findings(profile, versions, causes));
      var ofEachElement = PerElementLets.in(profile.lets());
      profile
          .lets()
          .forEach(
              (name, let) -> {
                // An expression with "it" is followed where it is used: there the element is known.
                if (!ofEachElement.contains(name)) {
                  checkAlternatives(LET + name, let);
                }
              });
      checkText("pseudonymKey", "random id", profile.pseudonymKey(), MeaningfulText::mayBeKey);
      checkText(
          "dataDirectory", "directory", profile.dataDirectory(), MeaningfulText::mayBeDirectory);
      checkLoggers();
      if (!profile.optOut().isEmpty()) {
        checkOptOut(profile.optOut());
      }
      for (var entry : profile.message().entrySet()) {
        if (entry.getValue() instanceof Field field) {
          checkField("message." + entry.getKey(), field);
        } else {
          ((Profile.Section) entry.getValue())
              .fields()
              .forEach((key, field) -> checkField("message." + entry.getKey() + "." + key, field));
        }
      }
    }
    var all = new ArrayList<>(causes.findings());
    all.addAll(findings);
    return all;
  }

  /** Notes on the names that only a running server can confirm; call it after the findings. */
  List<Finding> uncheckedNames() {
    return unchecked.notes(versions.classes());
  }

  /** How many hooks and expressions were looked at. */
  public int checked() {
    return checked;
  }

  /** How many of these could be followed only in part: a typo in the rest is not found. */
  public int partlyFollowed() {
    return partlyFollowed;
  }

  private void checkText(
      String where,
      String wanted,
      List<Expr> alternatives,
      BiPredicate<MeaningfulText, JavaType> fits) {
    checkAlternatives(where, alternatives);
    findings.addAll(
        endings.check(
            where, wanted, alternatives, (paths, type) -> fits.test(paths.meaningful(), type)));
  }

  /** A switch that cannot be read silences the agent, so each version needs it. */
  private void checkOptOut(List<Expr> alternatives) {
    checkAlternatives("optOut", alternatives);
    alternatives.forEach(
        each -> findings.addAll(endings.value("optOut", new FieldKind.Flag(), each)));
  }

  private void checkField(String where, Field field) {
    if (field.kind() instanceof FieldKind.Tally && field.span() == Field.Span.USES) {
      checkAlternatives(where, field.source().expressions());
      findings.addAll(CountedTokenCheck.findings(where, field, profile, versions));
    } else if (field.source() instanceof Alternatives alternatives) {
      checkAlternatives(where, alternatives.expressions());
      for (var expression : alternatives.expressions()) {
        findings.addAll(endings.value(where, field.kind(), expression));
        checkTokens(where, field.kind(), expression, alternatives.expressions().size() > 1);
      }
      if (field.kind() instanceof FieldKind.OfElements kind) {
        for (var each : kind.readFromEach()) {
          checkEachElement(
              where + "." + each.key(), alternatives.expressions(), each.expressions());
        }
      }
    } else {
      var conditions = field.source().expressions();
      checkAlternatives(where, conditions);
      for (var condition : conditions) {
        findings.addAll(endings.value(where, new FieldKind.Flag(), condition));
      }
    }
  }

  /** In each version, one of several alternatives is enough. */
  private void checkAlternatives(String where, List<Expr> alternatives) {
    for (var alternative : alternatives) {
      checked++;
      checkSteps(where, alternatives.size() > 1, notes(alternative));
      unchecked.collect(where, alternative);
      ForeignManifest.note(where, alternative, profile, versions.classes())
          .ifPresent(findings::add);
      if (alternative instanceof Expr.Unary unary
          && unary.question() == Expr.Question.EXISTS
          && !isLet(where)) {
        checkExists(where, unary.of());
      }
      if (alternatives.size() > 1 && versions.without(alternative).size() == versions.size()) {
        findings.add(Finding.note(where, "resolves in no version: " + versions.why(alternative)));
      }
    }
    if (alternatives.isEmpty()) {
      return;
    }
    var without =
        versions.matching(
            paths -> alternatives.stream().allMatch(each -> Versions.isMissing(paths, each)));
    var last = alternatives.get(alternatives.size() - 1);
    if (without.size() == versions.size()) {
      var missing = versions.missing(last);
      if (isLet(where)) {
        causes.add(where, missing);
      } else if (!causes.explain(missing)) {
        findings.add(Finding.error(where, "resolves in no version: " + missing.why()));
      }
    } else if (!isLet(where)) {
      addAbsent(where, without, last);
    }
  }

  /** Whoever asks a database opens connections and waits. The profile has said so. */
  private boolean isSlow(String where) {
    return profile.slow().stream()
        .anyMatch(key -> (where + ".").startsWith("message." + key + "."));
  }

  private static boolean isLet(String where) {
    return where.startsWith(LET);
  }

  private void addAbsent(String where, List<String> without, Expr expression) {
    for (var version : without) {
      var what = "absent in " + version + ": " + versions.why(version, expression);
      findings.add(Finding.differs(where, what, version));
    }
  }

  /** A table from texts to tokens compares a value with each of the texts. */
  private void checkTokens(String where, FieldKind kind, Expr expression, boolean isOneOfSeveral) {
    if (kind instanceof FieldKind.Token token) {
      addComparisons(where, isOneOfSeveral, notes(isListed(expression, token.vocabulary())));
    } else if (kind instanceof FieldKind.Tally tally) {
      var each = isListed(new Expr.It(), tally.vocabulary());
      var any = new Expr.Quantified(Expr.Quantifier.ANY, expression, each);
      addComparisons(where, isOneOfSeveral, notes(any));
    }
  }

  private List<PathNotes> notes(Expr expression) {
    return notes(paths -> paths.follow(expression));
  }

  /** What is noticed in each version while expressions are followed. */
  private List<PathNotes> notes(Consumer<Paths> expressions) {
    return versions.all().stream().map(paths -> paths.notes(expressions)).toList();
  }

  private static Expr isListed(Expr value, Vocabulary vocabulary) {
    var texts = new Expr.Literal(List.copyOf(vocabulary.tokens().keySet()));
    return new Expr.Binary(value, Expr.Operator.IN, texts);
  }

  /** Only once, at the let: a field that uses it has the same comparisons. */
  private void addComparisons(String where, boolean isOneOfSeveral, List<PathNotes> notes) {
    var compared = new ComparisonCheck();
    notes.forEach(each -> compared.addAll(each.compared));
    for (var finding : compared.findings(where, isOneOfSeveral)) {
      if (!reportedAtLets.contains(finding.what())) {
        findings.add(finding);
      }
      if (isLet(where)) {
        reportedAtLets.add(finding.what());
      }
    }
  }

  /** Reports how far an expression could be followed, and which of its steps are refused. */
  private void checkSteps(String where, boolean isOneOfSeveral, List<PathNotes> notes) {
    addComparisons(where, isOneOfSeveral, notes);
    noted(notes, each -> each.refused)
        .distinct()
        .forEach(what -> findings.add(Finding.error(where, "a profile can only read: " + what)));
    noted(notes, each -> each.acting)
        .distinct()
        .forEach(
            what ->
                findings.add(Finding.of(!isSlow(where), where, "does more than read: " + what)));
    // Each version names a missing member once, so one that all versions name never exists.
    var never = noted(notes, each -> each.missing).toList();
    never.stream()
        .filter(each -> Collections.frequency(never, each) == versions.size())
        .filter(each -> !causes.isKnown(each))
        .findFirst()
        .ifPresent(
            each ->
                findings.add(
                    Finding.note(
                        where, "exists in no version, so it is always false: " + each.why())));
    var lost = noted(notes, each -> each.lost).distinct().toList();
    if (!lost.isEmpty()) {
      partlyFollowed++;
      findings.add(
          Finding.note(
              where,
              "could be followed only to "
                  + String.join(", ", lost)
                  + ": the class files do not give its type"));
    }
  }

  private static <T> Stream<T> noted(List<PathNotes> notes, Function<PathNotes, Set<T>> which) {
    return notes.stream().flatMap(each -> which.apply(each).stream());
  }

  /**
   * Reports a member that an expression tests with "exists" and that only some versions have: a
   * renamed member looks like that.
   */
  private void checkExists(String where, Expr tested) {
    var without = versions.without(tested);
    if (without.size() < versions.size()) {
      addAbsent(where, without, tested);
    }
  }

  /** Follows the expressions that are read from each element of a container. */
  private void checkEachElement(String where, List<Expr> containers, List<Expr> readings) {
    for (var reading : readings) {
      checked++;
      var notes =
          notes(paths -> containers.forEach(container -> paths.followFromEach(container, reading)));
      checkSteps(where, readings.size() > 1, notes);
      if (versions.matching(paths -> isMissingOfEach(paths, containers, reading)).size()
          == versions.size()) {
        var nowhere = "resolves in no version: " + ExprText.of(reading);
        findings.add(Finding.of(readings.size() == 1, where, nowhere));
      }
    }
  }

  private static boolean isMissingOfEach(Paths paths, List<Expr> containers, Expr reading) {
    return containers.stream()
        .allMatch(container -> paths.followFromEach(container, reading) instanceof Missing);
  }

  /** Checks the logger that a profile names; the frameworks are known. */
  private void checkLoggers() {
    var paths =
        profile.header().log().stream()
            .filter(LogDeclaration.Logger.class::isInstance)
            .map(way -> ((LogDeclaration.Logger) way).path())
            .toList();
    for (var path : paths) {
      checked++;
      if (versions.without(path).size() == versions.size()) {
        var nowhere = "resolves in no version: " + versions.why(path);
        findings.add(Finding.of(profile.header().log().size() == 1, "log", nowhere));
      }
    }
    findings.addAll(
        endings.check("log", "logger with a method info(String)", paths, Paths::isLogger));
  }
}
