package dev.usagetelemetry.collector.schema;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.groupingBy;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The releases of a product, and which of them can report what (contributing/decisions/0034). */
public final class History {
  private final List<ReleaseSchema> releases;
  private final FieldUnion union;
  private final List<Era> eras;
  private final Map<List<String>, List<SchemaField>> bySentPath;
  private final Set<String> retyped;

  /**
   * Sorts them by their versions. Those without one come first.
   *
   * @param seen in the order in which the collector got them
   * @param isComplete whether the product has had no other release
   */
  History(List<ReleaseSchema> seen, boolean isComplete) {
    this.releases = seen.stream().sorted(Comparator.comparing(Era::numbers, Era.ORDER)).toList();
    this.union = new FieldUnion(releases);
    Predicate<ReleaseSchema> hasNoVersion = release -> Era.numbers(release).isEmpty();
    var undated = seen.stream().dropWhile(hasNoVersion).filter(hasNoVersion).map(releases::indexOf);
    this.eras = Era.of(releases, undated.collect(Collectors.toSet()), isComplete);
    this.bySentPath = union.fields().stream().collect(groupingBy(SchemaField::sentAs));
    this.retyped =
        union.fields().stream()
            .filter(field -> !field.path().equals(field.sentAs()))
            .map(SchemaField::sentKey)
            .collect(Collectors.toSet());
  }

  /** The oldest first. */
  public List<ReleaseSchema> releases() {
    return releases;
  }

  public ReleaseSchema newest() {
    return releases.get(releases.size() - 1);
  }

  /**
   * In order. The first has the messages without a version, or all if no schema names its release.
   */
  public List<Era> eras() {
    return eras;
  }

  List<SchemaField> fields() {
    return union.fields();
  }

  List<Deprecation> deprecations() {
    return DeprecationUnion.of(releases, union);
  }

  /** Changes whenever stored days may read differently. */
  public String fingerprint() {
    var documents = releases.stream().map(ReleaseSchema::document).toList();
    return UUID.nameUUIDFromBytes(documents.toString().getBytes(UTF_8)).toString();
  }

  /** Whether its name, or that of its tally, has had several types or units. */
  public boolean isRetyped(SchemaField field) {
    return retyped.contains(field.sentKey());
  }

  /**
   * This field, and those whose values are stored in the same column: seconds and days, or a state
   * and uses.
   */
  public List<SchemaField> lookalikes(SchemaField field) {
    return bySentPath.getOrDefault(field.sentAs(), List.of()).stream()
        .filter(other -> other.kind() == field.kind())
        .toList();
  }

  /**
   * Whether a value of an era belongs to this field, and to none of its lookalikes. Past the newest
   * release, it may as well be that the schemas name other versions than the servers report.
   */
  public boolean owns(Era era, SchemaField field) {
    var alike = lookalikes(field);
    var isPastTheNewest = era.from().equals(eras.get(eras.size() - 1).from());
    return alike.size() == 1
        || (!isPastTheNewest
            && alike.stream().allMatch(each -> mayReport(era, each, "") == each.equals(field)));
  }

  /**
   * Whether any release of an era can report a field.
   *
   * @param word one of its words; empty for any value
   */
  public boolean mayReport(Era era, SchemaField field, String word) {
    return era.releases().stream().anyMatch(release -> has(release, field, word));
  }

  /** Whether the answer of {@link #mayReport} holds for each message of the era. */
  public boolean isCertain(Era era, SchemaField field, String word) {
    return era.isCertain()
        && era.releases().stream().map(release -> has(release, field, word)).distinct().count()
            == 1;
  }

  /** Whether all releases have a field, with the same words. */
  public boolean isStable(SchemaField field) {
    return IntStream.range(0, releases.size())
        .mapToObj(release -> union.of(release).get(field.column()))
        .allMatch(own -> own != null && own.words().size() == field.words().size());
  }

  /** Whether only earlier releases have a field. */
  public boolean isRetired(SchemaField field) {
    return !has(releases.size() - 1, field, "");
  }

  /**
   * Whether a message may lack a token although its server has it. An operator who has opted in to
   * an earlier list does not send the tokens that came later, and the message does not show that.
   */
  public boolean mayBeWithheld(SchemaField token) {
    if (!token.isListed() || newest().isOptOut()) {
      return false;
    }
    return releases.stream()
            .map(release -> release.document().path("properties").path(token.sentAs().get(0)))
            .filter(list -> list.has("properties"))
            .anyMatch(list -> !list.path("properties").has(token.sentAs().get(1)))
        && !isRetired(token);
  }

  private boolean has(int release, SchemaField field, String word) {
    var own = union.of(release).get(field.column());
    return own != null && (word.isEmpty() || own.words().contains(word));
  }
}
