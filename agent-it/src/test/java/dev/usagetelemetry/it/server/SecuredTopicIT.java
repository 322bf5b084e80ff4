package dev.usagetelemetry.it.server;

import static com.github.tomakehurst.wiremock.core.WireMockConfiguration.options;
import static dev.usagetelemetry.it.endpoint.Certificate.PASSWORD;
import static dev.usagetelemetry.it.process.CollectorJar.messageOfANewNode;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.tomakehurst.wiremock.WireMockServer;
import com.github.tomakehurst.wiremock.client.WireMock;
import dev.usagetelemetry.it.artifact.TestedVersions;
import dev.usagetelemetry.it.endpoint.Certificate;
import dev.usagetelemetry.it.host.Kafka;
import dev.usagetelemetry.it.process.CollectorJar;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jwk.RsaJwkGenerator;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.lang.JoseException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An intake and a store at a Kafka with TLS, passwords and rights, as organizations run it. */
class SecuredTopicIT {

  private static final String TOPIC = "telemetry";
  private static final String GROUP = "usage-telemetry-store";

  @TempDir Path directory;

  @Test
  void messages_pass_with_the_rights_for_one_topic() throws Exception {
    var keys = Certificate.createIn(directory);
    Certificate.export(keys);
    var tokens = new WireMockServer(options().bindAddress("127.0.0.1").dynamicPort());
    tokens.start();
    try {
      messagesPass(secured(keys, tokens), keys, tokens);
    } finally {
      tokens.stop();
    }
  }

  private void messagesPass(Kafka kafka, Path keys, WireMockServer tokens) throws Exception {
    try (var broker = kafka.start("");
        var admin = Admin.create(client(kafka, keys, "PLAIN", "admin"))) {
      prepare(admin);
      var topic = "kafka:" + kafka.bootstrap() + "/" + TOPIC;
      var writer = write("writer", client(kafka, keys, "PLAIN", "writer"));
      var reader = write("reader", client(kafka, keys, "SCRAM-SHA-512", "reader"));
      try (var intake = CollectorJar.startIntake(directory, topic, "--command-config=" + writer);
          var store = CollectorJar.startStore(directory, topic, "--command-config=" + reader)) {
        for (var node = 0; node < 3; node++) {
          assertThat(intake.post("kafka", messageOfANewNode())).isEqualTo(204);
        }
        awaitRead(admin);
        assertThat(store.publishedNodes()).isEqualTo(3);
        assertThat(intake.log()).contains("Topic telemetry has 1 replicas");
      }
      try (var intake =
          CollectorJar.startIntake(
              directory,
              topic,
              "--command-config=" + write("token", withToken(kafka, keys, tokens)))) {
        assertThat(intake.post("kafka", messageOfANewNode())).as("with OAuth").isEqualTo(204);
      }
      var wrong = client(kafka, keys, "PLAIN", "writer");
      wrong.put("sasl.jaas.config", login("PLAIN", "writer").replace(PASSWORD, "guessed"));
      try (var refused =
          CollectorJar.startIntake(directory, topic, "--command-config=" + write("wrong", wrong))) {
        assertThat(refused.post("kafka", messageOfANewNode())).isEqualTo(503);
      }
      assertThat(broker.isAlive()).isTrue();
    }
  }

  private Kafka secured(Path keys, WireMockServer tokens) throws Exception {
    var kafka = Kafka.alone(TestedVersions.newest("kafka"), directory.resolve("kafka"));
    kafka.protocol("SASL_SSL");
    kafka.set("listener.security.protocol.map", "CONTROLLER:PLAINTEXT,SASL_SSL:SASL_SSL");
    kafka.set("inter.broker.listener.name", "SASL_SSL");
    kafka.set("sasl.mechanism.inter.broker.protocol", "PLAIN");
    kafka.set("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-512,OAUTHBEARER");
    acceptTokens(kafka, tokens);
    kafka.set("ssl.keystore.type", "PKCS12");
    kafka.set("ssl.keystore.location", keys.toString());
    kafka.set("ssl.keystore.password", PASSWORD);
    kafka.set("ssl.truststore.type", "PEM");
    kafka.set("ssl.truststore.location", keys.resolveSibling("authority.pem").toString());
    kafka.set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
    // The controller's listener has no passwords in this test.
    kafka.set("super.users", "User:admin;User:ANONYMOUS");
    kafka.set(
        "listener.name.sasl_ssl.plain.sasl.jaas.config",
        login("PLAIN", "admin").replace(";", " user_admin=\"changeit\" user_writer=\"changeit\";"));
    kafka.set(
        "listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config",
        "org.apache.kafka.common.security.scram.ScramLoginModule required;");
    return kafka;
  }

  /** Gives everybody a signed token of the writer, and returns the public key that checks it. */
  private static String issueTokens(WireMockServer tokens) throws JoseException {
    var key = RsaJwkGenerator.generateJwk(2048);
    key.setKeyId("1");
    var now = Instant.now().getEpochSecond();
    var token = new JsonWebSignature();
    token.setPayload(
        "{\"iss\":\"test\",\"aud\":\"kafka\",\"sub\":\"writer\",\"iat\":%s,\"exp\":%s}"
            .formatted(now, now + 3600));
    token.setAlgorithmHeaderValue("RS256");
    token.setKeyIdHeaderValue(key.getKeyId());
    token.setKey(key.getPrivateKey());
    var answer = "{\"access_token\":\"%s\"}".formatted(token.getCompactSerialization());
    tokens.stubFor(WireMock.post("/token").willReturn(WireMock.okJson(answer)));
    return new JsonWebKeySet(key).toJson();
  }

  private void acceptTokens(Kafka kafka, WireMockServer tokens) throws Exception {
    var keys = Files.writeString(directory.resolve("keys.json"), issueTokens(tokens)).toUri();
    var name = "listener.name.sasl_ssl.oauthbearer.";
    var library = "org.apache.kafka.common.security.oauthbearer.OAuthBearer";
    kafka.option("-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=" + keys);
    kafka.set(name + "sasl.jaas.config", library + "LoginModule required;");
    kafka.set(name + "sasl.server.callback.handler.class", library + "ValidatorCallbackHandler");
    kafka.set(name + "sasl.oauthbearer.jwks.endpoint.url", keys.toString());
    kafka.set(name + "sasl.oauthbearer.expected.audience", "kafka");
    kafka.set(name + "sasl.oauthbearer.expected.issuer", "test");
  }

  private static Map<String, Object> withToken(Kafka kafka, Path keys, WireMockServer tokens) {
    var settings = client(kafka, keys, "OAUTHBEARER", "writer");
    settings.put(
        "sasl.jaas.config",
        "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required;");
    settings.put("sasl.oauthbearer.client.credentials.client.id", "writer");
    settings.put("sasl.oauthbearer.client.credentials.client.secret", PASSWORD);
    settings.put(
        "sasl.oauthbearer.token.endpoint.url", "http://127.0.0.1:" + tokens.port() + "/token");
    settings.put(
        "sasl.login.callback.handler.class",
        "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler");
    return settings;
  }

  private static void prepare(Admin admin) throws Exception {
    admin.createTopics(List.of(new NewTopic(TOPIC, 2, (short) 1))).all().get();
    var iterations = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096);
    admin
        .alterUserScramCredentials(
            List.of(new UserScramCredentialUpsertion("reader", iterations, PASSWORD)))
        .all()
        .get();
    var topic = new ResourcePattern(ResourceType.TOPIC, TOPIC, PatternType.LITERAL);
    var group = new ResourcePattern(ResourceType.GROUP, GROUP, PatternType.LITERAL);
    admin
        .createAcls(
            List.of(
                right(topic, "writer", AclOperation.WRITE),
                right(topic, "writer", AclOperation.DESCRIBE_CONFIGS),
                right(topic, "reader", AclOperation.READ),
                right(group, "reader", AclOperation.READ)))
        .all()
        .get();
  }

  private static AclBinding right(ResourcePattern what, String user, AclOperation operation) {
    return new AclBinding(
        what, new AccessControlEntry("User:" + user, "*", operation, AclPermissionType.ALLOW));
  }

  private static void awaitRead(Admin admin) {
    Wait.until(() ->
        admin
                .listConsumerGroupOffsets(GROUP)
                .partitionsToOffsetAndMetadata()
                .get()
                .values()
                .stream()
                .mapToLong(position -> position.offset())
                .sum()
            == 3);
  }

  private static Map<String, Object> client(Kafka kafka, Path keys, String mechanism, String user) {
    var settings = new HashMap<String, Object>();
    settings.put("bootstrap.servers", kafka.bootstrap());
    settings.put("security.protocol", "SASL_SSL");
    settings.put("ssl.truststore.type", "PEM");
    settings.put("ssl.truststore.location", keys.resolveSibling("authority.pem").toString());
    settings.put("sasl.mechanism", mechanism);
    settings.put("sasl.jaas.config", login(mechanism, user));
    return settings;
  }

  private static String login(String mechanism, String user) {
    var module = mechanism.equals("PLAIN") ? "plain.Plain" : "scram.Scram";
    return "org.apache.kafka.common.security.%sLoginModule required username=\"%s\" password=\"%s\";"
        .formatted(module, user, PASSWORD);
  }

  /** As an administrator saves it. */
  private Path write(String name, Map<String, Object> settings) throws IOException {
    var lines = new ArrayList<String>();
    settings.forEach((key, value) -> lines.add(key + "=" + value));
    lines.removeIf(line -> line.startsWith("bootstrap.servers"));
    return Files.write(directory.resolve(name + ".properties"), lines);
  }
}
