package dev.usagetelemetry;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.constructors;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import dev.usagetelemetry.consent.Consent;
import dev.usagetelemetry.model.LogLine;
import dev.usagetelemetry.report.Value;
import java.io.PrintStream;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Architecture tests: which package ("room") may use which, and what only one may do. */
class HouseTest {

  private static final String ROOT = "dev.usagetelemetry.";

  /** In the order of the data flow: a package may use only those before it. */
  private static final List<String> ROOMS =
      List.of(
          "entry",
          "java8",
          "file",
          "version",
          "model",
          "debug",
          "bytecode",
          "instrument",
          "profile",
          "reflect",
          "classpath",
          "capture",
          "count",
          "framework",
          "expression",
          "machine",
          "report",
          "settings",
          "consent",
          "logging",
          "notice",
          "transmit",
          "schedule",
          "ledger",
          "recognize",
          "wiring",
          "attach",
          "start");

  /** By then, the server has chosen its default file system. */
  private static final String ASKED_WHEN_THE_SERVER_HAS_LOGGED =
      ".*\\.file\\.(OpenFiles|FileWriters|SharedFile|Mounts(\\$Mount)?)";

  /** Linked only after the server has created its LogManager, which JulLogging checks first. */
  private static final String SPEAKS_TO_THE_LOG_MANAGER_OF_THE_SERVER =
      ".*\\.logging\\.(Jul(Logging|Line|Inspector)|ServerHandlers)";

  /** These get the host's streams, and open none by a name that somebody has given. */
  private static final String LOOKS_AT_OPEN_DESCRIPTORS =
      ".*\\.logging\\.(DescriptorProbe(\\$.*)?|StreamInspector)";

  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .withImportOption(location -> !location.contains("/usagetelemetry/build/"))
          .importPackages("dev.usagetelemetry");

  @Test
  void a_package_uses_only_packages_before_it() {
    for (var i = 0; i + 1 < ROOMS.size(); i++) {
      var later = ROOMS.subList(i + 1, ROOMS.size()).stream().map(room -> ROOT + room + "..");
      noClasses()
          .that(resideInAPackage(ROOT + ROOMS.get(i) + ".."))
          .should()
          .dependOnClassesThat(resideInAnyPackage(later.toArray(String[]::new)))
          .check(CLASSES);
    }
  }

  /** Settings and consent are what people rely on, so each class there can be read by itself. */
  @Test
  void the_classes_of_settings_and_consent_have_no_cycles() {
    slices()
        .assignedFrom(new EachClassOf(List.of("settings", "consent")))
        .should()
        .beFreeOfCycles()
        .check(CLASSES);
  }

  private record EachClassOf(List<String> rooms) implements SliceAssignment {
    @Override
    public SliceIdentifier getIdentifierOf(JavaClass each) {
      return rooms.contains(each.getPackageName().replace(ROOT, ""))
          ? SliceIdentifier.of(each.getName().replaceAll("\\$.*", ""))
          : SliceIdentifier.ignore();
    }

    @Override
    public String getDescription() {
      return "the classes of " + String.join(" and ", rooms);
    }
  }

  @Test
  void no_two_classes_have_one_name() {
    assertThat(CLASSES.stream().filter(JavaClass::isTopLevelClass))
        .extracting(JavaClass::getSimpleName)
        .filteredOn(name -> !name.equals("package-info"))
        .doesNotHaveDuplicates();
  }

  @Test
  void the_entry_stands_alone() {
    noClasses()
        .that(resideInAPackage(ROOT + "entry.."))
        .should()
        .dependOnClassesThat(not(resideInAnyPackage(ROOT + "entry..", "java..")))
        .check(CLASSES);
    noClasses()
        .that(not(resideInAPackage(ROOT + "entry..")))
        .should()
        .dependOnClassesThat(
            resideInAPackage(ROOT + "entry..")
                .and(not(nameMatching(".*\\.entry\\.(Typed|AwakeAgent)"))))
        .check(CLASSES);
  }

  @Test
  void only_transmit_opens_connections_or_looks_names_up() {
    noClasses()
        .that(not(resideInAPackage(ROOT + "transmit..")))
        .should()
        .dependOnClassesThat(
            nameMatching("java\\.net\\.(Inet.*|.*Socket.*|Http.*|URLConnection|Proxy.*)"))
        .orShould()
        .dependOnClassesThat(
            resideInAnyPackage("javax.net..", "java.net.http..")
                .or(
                    resideInAPackage("java.nio.channels..")
                        .and(not(nameMatching(".*File(Channel|Lock|LockException)")))))
        .check(CLASSES);
  }

  /** They hand our requests to the host's handlers of cookies, passwords, proxies and caches. */
  @Test
  void transmit_uses_no_http_client_of_the_jdk() {
    noClasses()
        .that(resideInAPackage(ROOT + "transmit.."))
        .should()
        .dependOnClassesThat(
            nameMatching(
                "java\\.net\\.(URL|http\\..*|Authenticator|CookieHandler|ResponseCache)|.*URLConnection"))
        .check(CLASSES);
  }

  @Test
  void only_one_room_opens_files_that_a_setting_names() {
    noClasses()
        .that(not(resideInAPackage(ROOT + "file..")))
        .and(not(nameMatching(LOOKS_AT_OPEN_DESCRIPTORS)))
        // It reads the distribution's defaults, whose place is fixed, and can load no other class.
        .and(not(nameMatching(".*\\.entry\\.Dormant")))
        .should()
        .dependOnClassesThat(
            nameMatching("java\\.io\\.(FileInputStream|FileReader|RandomAccessFile)"))
        .orShould()
        .callMethodWhere(
            target(owner(name(Files.class.getName())))
                .and(
                    target(
                        nameMatching(
                            "read(String|AllBytes|AllLines)|lines|newInputStream|newBufferedReader"))))
        .check(CLASSES);
  }

  /** Other parts of OSHI start programs, and its logging is not the server's. */
  @Test
  void only_one_class_asks_oshi_and_none_logs_through_its_slf4j() {
    noClasses()
        .that(not(nameMatching(".*\\.machine\\.Oshi")))
        .should()
        .dependOnClassesThat(
            resideInAnyPackage("oshi..", "org.slf4j..").and(not(name("oshi.util.PlatformEnum"))))
        .check(CLASSES);
  }

  @Test
  void only_a_command_fetches_notices_without_a_message() {
    noClasses()
        .should()
        .callMethodWhere(
            target(owner(nameMatching(".*\\.Transmission"))).and(target(name("fetch"))))
        .check(CLASSES);
  }

  @Test
  void only_consent_grants() {
    constructors().that().areDeclaredIn(Consent.Granted.class).should().bePrivate().check(CLASSES);
  }

  @Test
  void only_the_report_makes_values_and_only_its_gate_reads_a_profile_into_them() {
    noClasses()
        .that(not(resideInAPackage(ROOT + "report..")))
        .should()
        .dependOnClassesThat(nameMatching(Value.class.getName().replace("$", "\\$") + "(\\$.*)?"))
        .check(CLASSES);
  }

  @Test
  void only_the_gate_and_the_reporter_read_a_server() {
    noClasses()
        .that(resideInAnyPackage(ROOT + "machine..", ROOT + "report.."))
        .and(not(nameMatching(".*\\.report\\.(Gate|MessageAssembler)(\\$.*)?")))
        .should()
        .dependOnClassesThat(
            resideInAnyPackage(
                    ROOT + "reflect..",
                    ROOT + "classpath..",
                    ROOT + "capture..",
                    ROOT + "count..",
                    ROOT + "framework..",
                    ROOT + "expression..")
                .and(not(nameMatching(".*\\.ReadingFailed"))))
        .check(CLASSES);
  }

  @Test
  void nothing_serves_http() {
    noClasses().should().dependOnClassesThat(resideInAPackage("com.sun.net..")).check(CLASSES);
  }

  @Test
  void nothing_makes_a_thread_but_as_a_guest() {
    noClasses()
        .that(
            not(
                nameMatching(
                    ".*\\.AgentThread(\\$CreateThread)?|.*\\.wiring\\.Telemetry|.*\\.entry\\.WorkerTimer")))
        .should()
        .callConstructorWhere(target(owner(assignableTo(Thread.class))))
        .check(CLASSES);
    noClasses()
        .should()
        .dependOnClassesThat(
            nameMatching(
                "java\\.util\\.Timer(Task)?"
                    + "|java\\.util\\.concurrent\\.(.*Executor.*|ForkJoin.*|ThreadFactory)"))
        .orShould()
        .callMethodWhere(
            target(name("parallelStream")).or(target(nameMatching("(supply|run)Async"))))
        .check(CLASSES);
  }

  /** Premain runs these classes in every JVM of an image; see contributing/architecture.md. */
  @Test
  void the_way_through_premain_touches_nothing_that_a_server_sets_up_itself() {
    noClasses()
        .that(resideInAnyPackage(ROOT + "entry..", ROOT + "file..", ROOT + "instrument.."))
        .or(resideInAnyPackage(ROOT + "settings..", ROOT + "profile..", ROOT + "model.."))
        .or(resideInAnyPackage(ROOT + "recognize..", ROOT + "wiring..", ROOT + "attach.."))
        .or(resideInAnyPackage(ROOT + "start..", ROOT + "bytecode.."))
        .and(not(nameMatching(ASKED_WHEN_THE_SERVER_HAS_LOGGED)))
        .should()
        .dependOnClassesThat(
            resideInAnyPackage("java.util.logging..", "javax.management..", "java.nio.file.."))
        .orShould()
        .dependOnClassesThat(
            nameMatching("java\\.security\\.MessageDigest|java\\.util\\.UUID|java\\.net\\.Inet.*"))
        .check(CLASSES);
  }

  @Test
  void nothing_prints_on_standard_output_or_ends_the_jvm_but_the_main_class() {
    noClasses()
        .that(not(nameMatching(".*\\.entry\\.Main|.*\\.logging\\.StreamInspector")))
        .should()
        .accessField(System.class, "out")
        .orShould()
        .callMethod(System.class, "exit", int.class)
        .orShould()
        .callMethod(Runtime.class, "exit", int.class)
        .orShould()
        .callMethod(Runtime.class, "halt", int.class)
        .check(CLASSES);
  }

  /** The server's log takes nothing else either: see {@code TelemetryLog.info}. */
  @Test
  void only_documented_lines_reach_standard_error() {
    noClasses()
        .that(not(nameMatching(".*\\.(model\\.LogText|entry\\.(Main|SteppingAside|PackedJar))")))
        .should()
        .callMethodWhere(
            target(owner(assignableTo(PrintStream.class)))
                .and(target(nameMatching("print.*|format|append"))))
        .check(CLASSES);
  }

  @Test
  void every_documented_line_is_in_use() {
    var lines = CLASSES.get(LogLine.class);
    assertThat(LogLine.values())
        .allSatisfy(line ->
            assertThat(lines.getField(line.name()).getAccessesToSelf())
                .as(line.name())
                .anyMatch(access -> !access.getOriginOwner().equals(lines)));
  }

  @Test
  void nothing_logs_through_the_jdk_or_runs_a_program() {
    noClasses()
        .that(not(nameMatching(SPEAKS_TO_THE_LOG_MANAGER_OF_THE_SERVER)))
        .should()
        .dependOnClassesThat(resideInAPackage("java.util.logging.."))
        .orShould()
        .dependOnClassesThat(nameMatching("java\\.lang\\.Process(Builder)?"))
        .check(CLASSES);
  }
}
