package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.document.FencedBlock;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.VendorsProject;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Jdk;
import dev.usagetelemetry.it.process.Network;
import dev.usagetelemetry.it.process.Wine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs docs/recipes/usage-telemetry.gradle with a real Gradle, as docs/branding.md applies it. */
@Tag("full")
@Tag("any-jdk")
class GradleRecipeIT {

  /** The folder is where {@code .ci/missing} installs Gradle. */
  private static final String PATH = System.getenv("PATH") + ":/opt/gradle/bin";

  private static final String GROOVY =
      """
      plugins { id 'application' }
      java.toolchain.languageVersion = JavaLanguageVersion.of(11)
      application { mainClass = 'jobs.Server'; applicationDefaultJvmArgs = ['-Down=two words'] }
      """;

  private static final String KOTLIN =
      """
      plugins { application }
      tasks.compileJava { options.release = 17 }
      application { mainClass = "jobs.Server"; applicationDefaultJvmArgs = listOf("-Down=two words") }
      """;

  private static final String SERVER =
      """
      package jobs;
      public class Server {
        static Server running;
        int count = 3, pausedCount = 1;
        void start() {}
        public static void main(String[] arguments) throws Exception {
          System.out.println(System.getProperty("own") + ", " + arguments[0]);
          (running = new Server()).start();
          Thread.sleep(600_000);
        }
      }
      """;

  @TempDir static Path gradleHome;
  @TempDir Path directory;

  private Path project;
  private Network network;

  @BeforeEach
  void createProject() throws IOException {
    network = Network.createIsolated(directory).orElseThrow();
    project = Files.createDirectory(directory.resolve("job server"));
    write("settings.gradle", "rootProject.name = 'job-server'");
    write(
        "gradle.properties",
        """
        org.gradle.configuration-cache=true
        org.gradle.java.installations.auto-detect=false
        org.gradle.java.installations.paths=%s
        org.gradle.jvmargs=-XX:TieredStopAtLevel=1 -XX:+UseSerialGC
        """
            .formatted(Jdk.required(11)));
  }

  @AfterEach
  void closeNetwork() {
    network.close();
  }

  @Test
  void a_groovy_build_for_java_11_ships_a_server_that_reports_and_guards_its_next_release()
      throws Exception {
    writeApplication("build.gradle", GROOVY + inTheManual("groovy"));
    assertThat(fail("distZip")).contains("The project has no version", "is not a version");

    succeed("-Pversion=1.0", "distZip");
    assertThatItReports(throughALink(unpack("1.0", directory), Jdk.required(11)));
    assertThatNothingRunsAgain();
    assertThatItStartsWhereNoJvmCanLoadAnAgent();
    assertThatAPreviewShowsAProfileThatIsNotBuiltYet();

    edit("build.gradle", "strict:", "lastRelease: 'released/telemetry.jar', strict:");
    assertThatTheNextReleaseIsGuarded();
  }

  @Test
  void a_kotlin_build_does_the_same_and_its_server_also_reports_on_windows() throws Exception {
    writeApplication("build.gradle.kts", KOTLIN + inTheManual("kotlin"));

    succeed("-Pversion=1.0", "distZip");
    assertThatItReports(throughALink(unpack("1.0", directory), Built.jdk()));
    var windows = Wine.createIn(Files.createDirectory(directory.resolve("wine")));
    try {
      unpack("1.0", windows.driveC());
      var script = "C:\\our servers\\job-server-1.0\\bin\\job-server.bat";
      assertThatItReports(
          windows
              .command(windows.driveC(), "wine", "cmd", "/c", "call", script)
              .variable("JAVA_HOME", Wine.JAVA_HOME));
    } finally {
      windows.endPrograms();
    }
    assertThatNothingRunsAgain();

    edit(
        "build.gradle.kts",
        "\"strict\"",
        "\"lastRelease\" to \"released/telemetry.jar\", \"strict\"");
    assertThatTheNextReleaseIsGuarded();
  }

  @Test
  void a_subproject_publishes_its_jar_and_checks_the_next_release_against_the_published_one()
      throws Exception {
    var server = new VendorsProject(Files.createDirectory(project.resolve("server")));
    server.writePlatform();
    server.serverHas("count");
    server.profileReads("count");
    writeSubprojects();

    succeed("-Pversion=1.0", "publish");
    var output = project.resolve("distribution/build/usage-telemetry");
    assertThat(output.resolve("TELEMETRY.md"))
        .content()
        .contains("Müller \"&\" Söhne", "13 months", "queues.count", "NightlyBackup");
    assertThat(output.resolve("schema/h2.json")).exists();

    server.serverHas("count", "pausedCount");
    server.profileReads("count", "pausedCount");
    edit(
        "distribution/build.gradle",
        "otherProfiles: ['h2'],",
        """
        lastRelease: 'com.example:distribution:1.0:telemetry', failOn: '',
        olderVersions: ['com.example:server:1.0': []],
        """);
    assertThat(fail("-Pversion=2.0", "assemble"))
        .containsPattern("queues.pausedCount: .*com.example:server:1.0")
        .doesNotContain("workerCount");

    edit("distribution/build.gradle", ": []]", ": ['queues.pausedCount']]");
    assertThat(succeed("-Pversion=2.0", "assemble")).contains("added: queues.pausedCount");
    assertThat(output.resolve("schema/h2.json")).doesNotExist();

    server.profileAlsoCountsAt("entry of jobs.Server.execute(jobs.Task)");
    assertThat(fail("-Pversion=2.0", "assemble"))
        .containsPattern("error +capture.tasks: .*execute exists in no");

    edit("distribution/build.gradle", "lastRelease", "lastRelaese");
    assertThat(fail("help")).contains("has no parameter [lastRelaese]");
  }

  @ParameterizedTest
  @CsvSource({
    "com.gradleup.shadow, shadow-gradle-plugin:9.6.1, installShadowDist, job-server-shadow",
    "org.springframework.boot, spring-boot-gradle-plugin:4.2.1, installBootDist, job-server-boot"
  })
  void the_distribution_of_another_plug_in_reports_too(
      String plugIn, String artifact, String task, String installation) throws Exception {
    var jars = Artifacts.folder(artifact.replace(':', '-'), plugIn + ":" + artifact);
    writeApplication(
        "build.gradle",
        "buildscript { dependencies { classpath fileTree('%s') } }\n".formatted(jars)
            + GROOVY.replace("of(11)", "of(%s)".formatted(Runtime.version().feature()))
            + inTheManual("groovy")
            + "\napply plugin: '%s'".formatted(plugIn));

    succeed("-Pversion=1.0", task);
    var installed = project.resolve("build/install").resolve(installation);
    assertThat(installed.resolve("TELEMETRY.md")).exists();
    assertThat(installed.resolve("bin/job-server.bat")).content().containsOnlyOnce("-javaagent");
    assertThatItReports(throughALink(installed, Built.jdk()));
  }

  @Test
  void a_copied_distribution_has_the_agent_and_only_the_main_script_must_be_known()
      throws Exception {
    write("template.txt", "java jobs.Server");
    writeApplication(
        "build.gradle",
        GROOVY
            + """
            def tool = tasks.register('toolScripts', CreateStartScripts) {
              applicationName = 'tool'; mainClass = 'jobs.Server'; classpath = files()
              outputDir = file('build/tool')
              unixStartScriptGenerator.template = resources.text.fromFile('template.txt')
              doLast { task -> task.windowsScript.delete() }
            }
            distributions { full { contents { with distributions.main.contents; from(tool) { into 'bin' } } } }
            """
            + inTheManual("groovy"));

    assertThat(succeed("-Pversion=1.0", "installFullDist"))
        .containsPattern("Warning: Cannot attach the agent, since .*tool does not have");
    assertThatItReports(
        throughALink(project.resolve("build/install/job-server-full"), Built.jdk()));

    edit(
        "build.gradle",
        "distributions {",
        "startScripts.unixStartScriptGenerator.template = resources.text.fromFile('template.txt')\ndistributions {");
    assertThat(fail("-Pversion=1.0", "installDist")).contains("Cannot attach the agent");
  }

  private void writeSubprojects() throws IOException {
    var common =
        """
        plugins { id 'java'; id 'maven-publish' }
        group = 'com.example'
        dependencies { compileOnly files('../server/platform.jar') }
        repositories { maven { url = '../repository' } }
        publishing.repositories { maven { url = '../repository' } }
        publishing.publications { main(MavenPublication) { from components.java } }
        """;
    copyRecipeTo(Files.createDirectory(project.resolve("gradle")));
    Files.copy(
        Built.documents().resolve("examples/hsqldb/facts.json"), project.resolve("facts.json"));
    write("settings.gradle", "include 'server', 'distribution'");
    write("server/build.gradle", common);
    write(
        "distribution/build.gradle",
        common
            + """
            dependencies { implementation project(':server') }
            ext.usageTelemetry = [
              profile: '../server/job-server.json', otherProfiles: ['h2'],
              strict: true, facts: '../facts.json', supportEnds: '2099-06-30',
              settings: [company: provider { 'Müller "&" Söhne' }, endpoint: 'https://telemetry.example.com/'],
            ]
            apply from: '../gradle/usage-telemetry.gradle'
            """);
  }

  private void writeApplication(String buildFile, String text) throws IOException {
    copyRecipeTo(project);
    write(buildFile, text);
    write("src/main/java/jobs/Server.java", SERVER);
    profileReads("count");
  }

  private void profileReads(String... fields) throws IOException {
    write(
        "job-server.json",
        """
        { "id": "job-server", "product": "Job Server",
          "capture": { "server": { "on": "exit of jobs.Server.start()", "means": "started" } },
          "message": { "queues": { %s } } }
        """
            .formatted(
                Arrays.stream(fields)
                    .map("\"%s\": { \"count\": \"server.%<s\" }"::formatted)
                    .collect(Collectors.joining(", "))));
  }

  private void assertThatNothingRunsAgain() throws IOException {
    assertThat(succeed("-Pversion=1.0", "distZip"))
        .contains("Reusing configuration cache", ":brandTelemetry UP-TO-DATE")
        .containsPattern("(\\d+) actionable tasks: \\1 up-to-date");
  }

  private void assertThatItStartsWhereNoJvmCanLoadAnAgent() throws IOException {
    var script = unpack("1.0", directory.resolve("stage=test")).resolve("bin/job-server");
    try (var server =
        new JavaCommand(directory)
            .program(script, "an argument")
            .variable("JAVA_HOME", Built.jdk().toString())
            .variable("DO_NOT_TRACK", "true")
            .start()) {
      server.awaitOnConsole("two words, an argument");
    }
  }

  private void assertThatAPreviewShowsAProfileThatIsNotBuiltYet() throws IOException {
    profileReads("count", "pausedCount");
    var preview =
        new JavaCommand(project)
            .program(directory.resolve("link"), "an argument")
            .variable("JAVA_HOME", Built.jdk().toString())
            .underAgentTool("preview", "--profile", "job-server.json");

    assertThat(preview.succeed().out()).contains("\"pausedCount\": 1");
  }

  /** Expects that the build file names {@code released/telemetry.jar} as the last release. */
  private void assertThatTheNextReleaseIsGuarded() throws IOException {
    Files.copy(
        directory.resolve("our servers/job-server-1.0/telemetry.jar"),
        Files.createDirectory(project.resolve("released")).resolve("telemetry.jar"));
    profileReads("count", "pausedCount");
    assertThat(succeed("-Pversion=2.0", "distZip")).contains("added: queues.pausedCount");
    assertThat(unpack("2.0", directory).resolve("TELEMETRY.md"))
        .content()
        .contains("Example Ltd", "queues.pausedCount");
    assertThat(project.resolve("build/usage-telemetry/schema/job-server.json"))
        .content()
        .contains("\"2.0\"", "\"1.0\"");

    profileReads("pausedCount");
    assertThat(fail("-Pversion=2.1", "distZip")).contains("queues.count was removed", "failOn");
    assertThat(project.resolve("build/usage-telemetry/telemetry.jar")).doesNotExist();
    assertThat(project.resolve("build/distributions/job-server-2.1.zip")).doesNotExist();
  }

  private static void assertThatItReports(JavaCommand startScript) throws IOException {
    try (var receiver = new Receiver();
        var server =
            startScript
                .argument("an argument")
                .variable("USAGE_TELEMETRY_ENDPOINT", receiver.url())
                .variable("USAGE_TELEMETRY_FIRST_REPORT", "1s")
                .start()) {
      server.awaitOnConsole("two words, an argument");
      var message = receiver.awaitAny();

      assertThat(message.at("/version").asString()).isEqualTo("1.0");
      assertThat(message.at("/queues/count").asInt()).isEqualTo(3);
      assertThat(server.console()).contains("Example Ltd collects usage data about Job Server");
    }
  }

  /** Unpacks a release's zip below a folder with a space, and returns the installation's folder. */
  private Path unpack(String version, Path below) throws IOException {
    var name = "job-server-" + version;
    var zip = project.resolve("build/distributions/" + name + ".zip");
    new JavaCommand(below)
        .program(Path.of("unzip"), "-q", zip.toString(), "-d", "our servers")
        .succeed();
    return below.resolve("our servers").resolve(name);
  }

  private JavaCommand throughALink(Path installation, Path jdk) throws IOException {
    var link =
        Files.createSymbolicLink(directory.resolve("link"), installation.resolve("bin/job-server"));
    return new JavaCommand(directory.resolve("elsewhere"))
        .program(link)
        .variable("JAVA_HOME", jdk.toString());
  }

  private String succeed(String... arguments) throws IOException {
    return gradle(arguments).succeed().out();
  }

  private String fail(String... arguments) throws IOException {
    var result = gradle(arguments).run();
    assertThat(result.exit()).as(result.out()).isNotZero();
    return result.out() + result.err();
  }

  private JavaCommand gradle(String... arguments) {
    return network.join(
        new JavaCommand(directory)
            .program(Path.of("env"), "gradle", "--offline", "--no-daemon", "--warning-mode=fail")
            .argument("--project-dir", project.toString())
            .argument(arguments)
            .variable("PATH", PATH)
            .variable("JAVA_HOME", Built.jdk().toString())
            .variable("GRADLE_USER_HOME", gradleHome.toString()));
  }

  private static void copyRecipeTo(Path folder) throws IOException {
    var recipe = "usage-telemetry.gradle";
    Files.copy(Built.documents().resolve("recipes").resolve(recipe), folder.resolve(recipe));
    Files.copy(Built.agent(), folder.resolve("usage-telemetry-agent.jar"));
  }

  private static String inTheManual(String language) throws IOException {
    return FencedBlock.in(Built.documents().resolve("branding.md")).stream()
        .filter(block -> block.language().equals(language))
        .findFirst()
        .orElseThrow()
        .text();
  }

  private void write(String name, String text) throws IOException {
    var file = project.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  private void edit(String name, String part, String replacement) throws IOException {
    var text = Files.readString(project.resolve(name));
    assertThat(text).contains(part);
    write(name, text.replace(part, replacement));
  }
}
