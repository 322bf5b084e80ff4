package dev.usagetelemetry.report;

import dev.usagetelemetry.model.FieldType;
import dev.usagetelemetry.model.FieldType.Plain;
import dev.usagetelemetry.model.Precision;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A field that any message may have, whatever its profile. The documents say what it means.
 *
 * @param key with its section, such as {@code environment.coreCount}
 * @param upTo the least exact precision that still has it. A field that makes too many servers
 *     stand out is left out of the others ({@code FleetPrivacyTest})
 */
public record CommonField(String key, FieldType type, Precision upTo) {

  CommonField(String key, FieldType type) {
    this(key, type, Precision.STRICT);
  }

  /** The section that describes the machine. */
  public static final String ENVIRONMENT = "environment.";

  /** The key of the random id of each message, if a vendor or an operator wants one. */
  public static final String RECEIPT = "receipt";

  /** Those that the first release did not have. */
  static final Set<String> ADDED =
      Set.of(ENVIRONMENT + "javaVersion", ENVIRONMENT + "operatingSystem");

  /** In the order in which people see them. */
  public static final List<CommonField> ALL =
      List.of(
          new CommonField("uptime", Plain.TIME_SPAN),
          new CommonField(ENVIRONMENT + "coreCount", Plain.COUNT),
          new CommonField(ENVIRONMENT + "isContainer", Plain.FLAG),
          new CommonField(ENVIRONMENT + "isKubernetes", Plain.FLAG),
          new CommonField(ENVIRONMENT + "processorArchitecture", Plain.ARCHITECTURE),
          new CommonField(ENVIRONMENT + "totalDiskSpace", Plain.COUNT, Precision.COARSE),
          new CommonField(ENVIRONMENT + "totalMemory", Plain.COUNT, Precision.COARSE),
          new CommonField(ENVIRONMENT + "javaVersion", Plain.COUNT, Precision.EXACT),
          new CommonField(
              ENVIRONMENT + "operatingSystem",
              new FieldType.Token(List.of("Linux", "Windows", "MacOs", "Other")),
              Precision.EXACT),
          new CommonField("components", Plain.COMPONENTS),
          new CommonField(RECEIPT, Plain.RANDOM_ID));

  /** The keys that messages of a precision do not have. */
  static Set<String> leftOut(Precision precision) {
    return ALL.stream()
        .filter(field -> field.upTo.compareTo(precision) < 0)
        .map(CommonField::key)
        .collect(Collectors.toUnmodifiableSet());
  }
}
