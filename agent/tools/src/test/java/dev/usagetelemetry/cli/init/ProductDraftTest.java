package dev.usagetelemetry.cli.init;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usagetelemetry.Jars;
import dev.usagetelemetry.cli.CommandRun;
import dev.usagetelemetry.cli.check.ProfileCheck;
import dev.usagetelemetry.profile.ProfileReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code init} drafts from the main class of a product's jar. */
class ProductDraftTest {

  private static final String MAIN = "public static void main(String[] a) throws Exception";
  private static final String STARTED = "\"means\": \"started\"";

  private static final String SETTLED = "(..)\", \"keep\": \"settled\", \"after\": \"main\"";
  private static final String LISTENING = MAIN + " { new java.net.ServerSocket(0); }";

  private static final String SPRING =
      "package org.springframework.boot; public class SpringApplication { boolean lazy; "
          + MAIN
          + " {} }";

  private static final String ON_SPRING =
      "package com.acme.app; class Main { "
          + MAIN
          + " { new org.springframework.boot.SpringApplication(); } }";

  @TempDir Path folder;

  private String jarName = "shop-1.0.jar";
  private String manifest = "";
  private final Map<String, byte[]> resources = new HashMap<>();

  @Test
  void a_product_on_a_framework_gets_its_own_settings_and_no_start() throws Exception {
    var settings =
        "package com.acme.app; record ShopProperties(int workers, int port, Boolean tls) {}";

    assertThat(draft("com.acme.app.Main", SPRING, ON_SPRING, settings))
        .contains("construction of com.acme.app.ShopProperties" + SETTLED, ".workers()", ".tls()")
        .doesNotContain(STARTED, "springframework", "lazy", ".port");
  }

  @Test
  void a_named_settings_class_gives_its_numbers() throws Exception {
    assertThat(draft("com.acme.ShopConfig", "package com.acme; record ShopConfig(int maxTills) {}"))
        .contains("construction of com.acme.ShopConfig(..)", "server.maxTills()")
        .doesNotContain(STARTED);
  }

  @Test
  void drafts_a_handful_of_many_settings() throws Exception {
    var settings =
        "package com.acme.app; class Settings { int maxA, maxB, maxC, maxD, maxE, maxF, maxG, maxH, maxI; }";

    assertThat(draft("com.acme.app.Main", SPRING, ON_SPRING, settings).lines())
        .filteredOn(line -> line.contains("\"number\""))
        .hasSizeBetween(3, 8);
  }

  @Test
  void neither_counts_nor_reads_settings_that_exist_many_times() throws Exception {
    var settings =
        """
        package com.acme.app;
        record ShopConfig(boolean tls, java.util.List<QueueConfig> queues) {}
        record QueueConfig(int maxLength) {}
        """;

    assertThat(draft("com.acme.app.Main", SPRING, ON_SPRING, settings))
        .contains("shopConfig.tls()")
        .doesNotContain("queues", "maxLength");
  }

  @ParameterizedTest
  @CsvSource({"shop.Engine", "shop.ShopConfig", "shop.Tuning"})
  void does_not_count_options(String named) throws Exception {
    var source =
        """
        package shop;
        class Engine { ShopConfig config; ExtraOptions extras; String[] options; void start() {} }
        class ExtraOptions extends java.util.HashMap<String, String> {}
        class ShopConfig {
          boolean tls;
          java.util.Map<String, String> stream;
          public int size() { return stream.size(); }
          public int getSize() { return size(); }
        }
        @interface ConfigurationProperties {}
        @ConfigurationProperties class Tuning { boolean tls; String[] hosts; }
        """;

    assertThat(draft(named, source)).contains(".tls\"").doesNotContain("\"count\"", "\"number\"");
  }

  @Test
  void follows_no_getter_into_another_object() throws Exception {
    var source =
        """
        package shop;
        class Engine {
          boolean quiet;
          void start() {}
          static Reply reply() { return new Reply(); }
          static ShopConfig defaults() { return new ShopConfig(); }
          Reply getNotFound() { return reply(); }
          ShopConfig getDefaults() { return defaults(); }
        }
        class Reply { boolean gzip; }
        class ShopConfig { boolean tls; }
        """;

    assertThat(draft("shop.Engine", source)).contains("server.quiet").doesNotContain("gzip", "tls");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "ShopConfig base, config | config | server.config.tls",
        "ShopConfig cfg | cfg | server.cfg.tls",
        "ShopConfig base, cfg | cfg | server.quiet",
        "ShopConfig cfg, base; ShopConfig getBase() { return base; } | cfg | server.quiet",
        "ShopConfig cfg, base; " + LISTENING + " | cfg | server.quiet",
        "ShopConfig base; java.util.Optional<ShopConfig> live | live.get() | server.quiet"
      })
  void does_not_guess_which_of_two_fields_has_the_settings_in_use(
      String fields, String inUse, String drafted) throws Exception {
    var source =
        """
        package shop;
        class Engine {
          boolean quiet;
          void start() {}
          ShopConfig getConfig() { return %s; }
          %s;
        }
        class ShopConfig { boolean tls; }
        """;

    assertThat(draft("shop.Engine", source.formatted(inUse, fields)))
        .contains(drafted)
        .doesNotContain("server.base", "construction of shop.ShopConfig");
  }

  @Test
  void a_class_of_the_vendors_library_counts_only_in_the_vendors_program() throws Exception {
    var library = "package com.acme.engine; record EngineConfig(int workers) {}";

    assertThat(draft("com.acme.app.Main", SPRING, ON_SPRING, library))
        .contains("EngineConfig" + SETTLED);
  }

  @Test
  void the_launcher_of_spring_boot_leads_to_all_classes_of_the_application() throws Exception {
    manifest = "Start-Class: com.acme.app.Main\nSpring-Boot-Classes: BOOT-INF/classes/\n";
    var settings = "package shop.internal; record ShopConfig(int workers) {}";

    assertThat(draft("org.springframework.boot.SpringApplication", SPRING, ON_SPRING, settings))
        .contains("com.acme.app.Main.main(..)", "shopConfig.workers()")
        .doesNotContain("springframework");
  }

  @Test
  void reads_only_fields_of_a_quarkus_bean_since_a_getter_of_its_proxy_would_create_it()
      throws Exception {
    var beans =
        """
        package com.acme;
        class Orders_Bean { boolean suppressed; }
        @interface ApplicationScoped {}
        @ApplicationScoped class Orders { int maxOpen; int getMaxOpen() { return maxOpen; } }
        """;
    var launcher = "package io.quarkus.runner; public class GeneratedMain { " + MAIN + " {} }";

    assertThat(draft("io.quarkus.runner.GeneratedMain", launcher, beans))
        .contains("construction of com.acme.Orders_Bean(..)", "\"orders.maxOpen\"")
        .doesNotContain("quarkus", "suppressed", "getMaxOpen", STARTED);
  }

  @Test
  void reads_no_library_that_a_shaded_jar_has_relocated() throws Exception {
    assertThat(
            draft(
                "shop.Run",
                "package shop; class Run { " + MAIN + " { new com.acme.Options(2); } }",
                "package com.acme; public record Options(int workers) {}",
                "package shop.org.json; record JsonConfig(boolean indent) {}",
                "package shop.yaml; record YamlConfig(boolean indent) {}"))
        .contains("options.workers()")
        .doesNotContain("indent");
  }

  @Test
  void a_main_without_a_package_waits_for_its_port() throws Exception {
    assertThat(draft("Mine", "class Mine { " + MAIN + " { new java.net.ServerSocket(0); } }"))
        .contains("entry of Mine.main(..)")
        .doesNotContain(STARTED);
  }

  @Test
  void settings_that_are_created_before_main_do_not_make_the_profile_apply() throws Exception {
    var main =
        "package shop; class Main { static Object o = new ShopConfig(2); "
            + MAIN
            + " { new java.net.ServerSocket(0); } }";

    assertThat(draft("shop.Main", main, "package shop; record ShopConfig(int maxTills) {}"))
        .contains("construction of shop.ShopConfig" + SETTLED);
  }

  @Test
  void each_public_static_method_that_takes_the_arguments_is_an_entry_point() throws Exception {
    var main =
        """
        package shop;
        class Main {
          %s
          public static void serve(boolean daemon, String[] a) {}
          static void parse(String[] a) {}
          public static Object parseOptions(String[] a) { return a; }
          public static String[] defaults() { return null; }
        }
        """;

    assertThat(draft("shop.Main", main.formatted(LISTENING)))
        .contains(
            "[\"entry of shop.Main.main(..)\", \"entry of shop.Main.serve(boolean, java.lang.String[])\"]");
  }

  @ParameterizedTest
  @CsvSource({
    "shop.jar, org.springframework.web, WebApplicationInitializer, true",
    "shop.war, jakarta.servlet, ServletContextListener, true",
    "shop.war, javax.servlet, ServletContainerInitializer, true",
    "shop.jar, jakarta.servlet, ServletContextListener, false"
  })
  void the_initializer_of_a_war_is_an_entry_point(
      String file, String home, String type, boolean isEntry) throws Exception {
    jarName = file;
    var draft =
        draft(
            "shop.Main",
            "package shop; class Main { " + LISTENING + " }",
            "package %s; public class %s {}".formatted(home, type),
            "package shop; class Deployed extends %s.%s {}".formatted(home, type));

    assertThat(draft).contains("entry of shop.Main.main(..)");
    assertThat(draft.contains("construction of shop.Deployed(..)")).isEqualTo(isEntry);
  }

  @ParameterizedTest
  @CsvSource({
    "ServletContextListener, <listener-class> shop.Demo </listener-class>, '', true",
    "ServletContextListener, '', @WebListener, true",
    "ServletContextListener, <!-- <listener-class>shop.Demo</listener-class> -->, '', false",
    "ServletContainerInitializer, shop.Demo, '', true",
    "ServletContainerInitializer, '# shop.Demo', '', false"
  })
  void a_war_depends_on_an_initializer_only_if_that_is_registered(
      String type, String registration, String annotation, boolean isEntry) throws Exception {
    jarName = "shop.war";
    resources.put(
        type.endsWith("Listener")
            ? "WEB-INF/web.xml"
            : "WEB-INF/classes/META-INF/services/jakarta.servlet." + type,
        registration.getBytes(UTF_8));
    var draft =
        draft(
            "shop.ShopConfig",
            "package shop; record ShopConfig(int maxItems) {} @interface WebListener {}",
            "package jakarta.servlet; public class %s {}".formatted(type),
            "package shop; %s class Demo extends jakarta.servlet.%s {}"
                .formatted(annotation, type));

    assertThat(draft.contains("\"after\": \"main\"")).isEqualTo(isEntry);
  }

  @ParameterizedTest
  @CsvSource({
    "int maxThreads, true",
    "long queue_size, true",
    "Integer retryCount, true",
    "int http2MaxStreams, true",
    "long awsAccount, false",
    "int serverid, false",
    "int adminPwd, false",
    "int discount, false",
    "int phoneNum, false",
    "int maxPort, false",
    "int secretSize, false",
    "int adminCountry, false",
    "int size, true",
    "java.util.Set<String> jobs, false"
  })
  void drafts_only_amounts_as_numbers_of_the_settings(String member, boolean isDrafted)
      throws Exception {
    var settings = "package com.acme.app; record ShopConfig(" + member + ") {}";

    assertThat(draft("com.acme.app.Main", SPRING, ON_SPRING, settings).contains("shopConfig."))
        .isEqualTo(isDrafted);
  }

  @ParameterizedTest
  @CsvSource({
    "java.util.Set<String> jobs, true",
    "'java.util.Map<String, String> jobs', true",
    "String[] jobs, true",
    "Iterable<String> jobs, false",
    "java.util.ServiceLoader<String> jobs, false",
    "byte[] jobs, false"
  })
  void counts_only_collections(String member, boolean isDrafted) throws Exception {
    var server = "package shop; record Engine(" + member + ") { void start() {} }";

    assertThat(draft("shop.Engine", server).contains("server.jobs")).isEqualTo(isDrafted);
  }

  @Test
  void an_atomic_flag_is_no_setting() throws Exception {
    var settings =
        """
        package com.acme.app;
        record ShopConfig(boolean tls, java.util.concurrent.atomic.AtomicBoolean enabled) {}
        """;

    assertThat(draft("com.acme.app.Main", SPRING, ON_SPRING, settings))
        .contains("shopConfig.tls()")
        .doesNotContain("enabled");
  }

  @Test
  void the_end_of_a_range_of_ports_is_no_amount() throws Exception {
    var settings =
        """
        package com.acme.app;
        record ShopConfig(PortOptions ports, PoolOptions pool) {}
        record PortOptions(int max) {}
        record PoolOptions(int max) {}
        """;

    assertThat(draft("com.acme.app.Main", SPRING, ON_SPRING, settings))
        .contains("\"poolMax\"")
        .doesNotContain("ports", "PortOptions");
  }

  @ParameterizedTest
  @CsvSource({
    "{ String data;, true",
    "{ java.nio.MappedByteBuffer data;, false",
    "{ java.nio.ByteBuffer[] data;, false",
    "{ Pages data;, false",
    "extends Pages {, false"
  })
  void captures_no_class_that_holds_a_buffer(String body, boolean isCaptured) throws Exception {
    var main = "package shop; class Main { Object store = new Store(); " + LISTENING + " }";
    var store =
        "package shop; class Store "
            + body
            + " int maxEntries; } class Pages { java.nio.ByteBuffer all; }";

    assertThat(draft("shop.Main", main, store).contains("shop.Store(..)")).isEqualTo(isCaptured);
  }

  @Test
  void a_war_is_not_named_after_a_jar_inside() throws Exception {
    jarName = "acme-config-3.1.4.jar";
    draft("shop.Main", "package shop; class Main { " + LISTENING + " }");
    var inner = Map.of("WEB-INF/lib/" + jarName, Files.readAllBytes(folder.resolve(jarName)));
    var war = Jars.write(folder.resolve("bookstore-3.1.4.war"), inner);

    assertThat(ProfileDraft.of("shop.Main", List.of(war))).contains("\"product\": \"Bookstore\"");
  }

  @Test
  void refuses_the_launcher_of_a_language() {
    assertThatThrownBy(
            () -> draft("clojure.main", "package clojure; class main { " + MAIN + " {} }"))
        .hasMessageContaining("name a class of your own");
  }

  @Test
  void a_jar_gives_its_main_class_and_its_class_path() throws Exception {
    draft("shop.Main", "package shop; class Main { " + LISTENING + " }");
    var entries = "Main-Class: shop.Main\nClass-Path: missing.jar shop-1.0.jar\n".getBytes(UTF_8);
    var jar = Jars.write(folder.resolve("app.jar"), Map.of("META-INF/MANIFEST.MF", entries));

    assertThat(CommandRun.of("init", jar).out())
        .contains("entry of shop.Main.main(..)", "skeleton", "change each setting");
    assertThat(CommandRun.of("init", folder.resolve(jarName)).err())
        .contains("names no main class", "--class");
    assertThat(CommandRun.of("init", folder.resolve("Main.java")).err()).contains("not a jar");
    assertThat(CommandRun.of("init", "--class", "shop.Main").exit()).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource({"''", "new java.net.DatagramSocket(); if (admin) new java.net.ServerSocket(0);"})
  void a_product_that_may_lack_a_tcp_port_starts_with_the_object_that_main_starts(String start)
      throws Exception {
    var main = "package shop; class Main { " + MAIN + " { new Engine().start(); } }";
    var engine =
        "package shop; class Engine { boolean admin; void start() throws Exception { "
            + start
            + " } }";

    assertThat(draft("shop.Main", main, engine))
        .contains("exit of shop.Engine.start()\", " + STARTED)
        .doesNotContain("Main.main");
  }

  @Test
  void a_main_without_a_port_is_the_start() throws Exception {
    assertThat(draft("Mine", "class Mine { " + MAIN + " {} }"))
        .contains("entry of Mine.main(..)\", " + STARTED);
  }

  @ParameterizedTest
  @CsvSource({
    "new Mine().start();, '', true",
    "new Mine().start();, Thread.currentThread().join();, false",
    "'', '', false"
  })
  void hooks_a_start_method_only_if_it_returns_to_main(String main, String start, boolean isHooked)
      throws Exception {
    var source = "class Mine { %s { %s } void start() throws Exception { %s } }";

    assertThat(draft("Mine", source.formatted(MAIN, main, start)).contains("Mine.start()"))
        .isEqualTo(isHooked);
  }

  @ParameterizedTest
  @CsvSource({
    "hsqldb.jar, Standard runtime, hsqldb, Hsqldb",
    "jobmq-server_2.13-1.6.9.jar, , jobmq-server, JobMQ Server",
    "jobmq-web-10.0-SNAPSHOT-all.jar, , jobmq, JobMQ",
    "jobmq-war-2.1.war, , jobmq, JobMQ",
    "jobmq-webapp-2.1.war, , jobmq, JobMQ",
    "app.jar, Order Desk, order-desk, Order Desk",
    "server.jar, ${project.name}, acme, Acme"
  })
  void names_the_product_after_its_artifact(String jar, String title, String id, String name)
      throws Exception {
    jarName = jar;
    manifest = title == null ? "" : "Implementation-Title: " + title + "\n";
    var source = "package com.acme; class Main { " + MAIN + " {} } class JobMQClient {}";

    assertThat(draft("com.acme.Main", source))
        .contains("\"id\": \"" + id + "\"", "\"product\": \"" + name + "\"");
  }

  /** Compiles the sources into a jar, and returns the draft after {@code check} has passed. */
  private String draft(String mainClass, String... sources) throws Exception {
    var classes = folder.resolve("classes");
    var arguments = new ArrayList<>(List.of("-proc:none", "-d", classes.toString()));
    for (var source : sources) {
      var name = source.replaceFirst("(?s).*?(?:class|record) (\\w+).*", "$1.java");
      arguments.add(Files.writeString(folder.resolve(name), source).toString());
    }
    var javac = ToolProvider.getSystemJavaCompiler();
    assertThat(javac.run(null, null, null, arguments.toArray(String[]::new))).isZero();
    var entries = new HashMap<>(Map.of("META-INF/MANIFEST.MF", manifest.getBytes(UTF_8)));
    entries.putAll(resources);
    try (var files = Files.walk(classes)) {
      for (var file : files.filter(Files::isRegularFile).toList()) {
        entries.put(
            classes.relativize(file).toString().replace('\\', '/'), Files.readAllBytes(file));
      }
    }
    var jar = List.of(Jars.write(folder.resolve(jarName), entries));
    var draft = ProfileDraft.of(mainClass, jar);
    assertThat(new ProfileCheck(ProfileReader.read(draft), Map.of("one", jar)).findings())
        .isEmpty();
    return draft;
  }
}
