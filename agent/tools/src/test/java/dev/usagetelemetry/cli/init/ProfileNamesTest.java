package dev.usagetelemetry.cli.init;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProfileNamesTest {

  @ParameterizedTest
  @CsvSource({
    "BrokerService, broker-service",
    "H2 Database Engine, h2-database-engine",
    "MQ, mq",
    "HTTPServer, http-server",
    "Apache HBase Server, apache-hbase-server",
    "3D Server., d-server",
    "-, server",
  })
  void the_profile_id_is_in_kebab_case(String name, String id) {
    assertThat(ProfileNames.id(name)).isEqualTo(id);
  }

  @ParameterizedTest
  @CsvSource({
    "listConnectedClients, connectedClients, connected clients",
    "isTlsEnabled, tlsEnabled, tls enabled",
    "getMaxUsers2, maxUsers2, max users2",
    "getSSLMode, sslMode, ssl mode",
    "m_isClustered, clustered, clustered",
    "m_issueLimit, issueLimit, issue limit",
  })
  void derives_a_key_and_a_description_from_a_member(String member, String key, String words) {
    assertThat(ProfileNames.property(member)).isEqualTo(key);
    assertThat(ProfileNames.words(member)).isEqualTo(words);
  }

  @ParameterizedTest
  @CsvSource({
    "MaxUsers, maxUsers",
    "_max_Users, maxUsers",
    "TLS, tls",
    "H2Engine, h2Engine",
    "queue2Size, queue2Size",
    "LoginConfig901290292Impl, loginConfig",
    "LoginConfig-1290Impl, loginConfig",
    "Rfc5424Config, rfc5424Config",
    "QuarkusNessieServerAuthenticationProviderEnabled, serverAuthenticationProviderEnabled",
    "_1, value"
  })
  void derives_a_key_from_any_field_name(String field, String key) {
    assertThat(ProfileNames.key(field)).isEqualTo(key);
  }
}
