package dev.usagetelemetry.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.usagetelemetry.model.StringShape;
import dev.usagetelemetry.model.VersionText;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VersionTextTest {

  /** Only a text that is a version as a whole is a value of a message. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # versions, build tags and commit ids
          23.10.0.0                                 | 23.10.0.0
          4.4.0                                     | 4.4.0
          25.0                                      | 25.0
          11.0.0-M5                                 | 11.0.0-M5
          26.0.0.Final                              | 26.0.0.Final
          2.0.0.CR1                                 | 2.0.0.CR1
          12.0.16.v20241014                         | 12.0.16.v20241014
          4.5.0-SNAPSHOT                            | 4.5.0-SNAPSHOT
          1.0.0-rc.1                                | 1.0.0-rc.1
          17.0.15+6                                 | 17.0.15+6
          7.9.0-ccs                                 | 7.9.0-ccs
          v1.2.3                                    | v1.2.3
          oss-v23.10.0                              | oss-v23.10.0
          oss-v23.6.0-91-g2091bb932                 | oss-v23.6.0-91-g2091bb932
          1.0.112.cl260320260316-1901               | 1.0.112.cl260320260316-1901
          5.2.24.RELEASE                            | 5.2.24.RELEASE
          6.2025.10                                 | 6.2025.10
          483                                       | 483
          2091bb932                                 | 2091bb932
          abcdef1                                   | abcdef1
          1156b2752aaa28ea                          | 1156b2752aaa28ea
          5f01ee2ab6ba0a4a9b0e4b9dd20ae7b8d1b0b3d5  | 5f01ee2ab6ba0a4a9b0e4b9dd20ae7b8d1b0b3d5

          # what follows a version may be a name
          1.2.3-SNAPSHOT-johndoe                    | 1.2.3-SNAPSHOT
          1.2.3-acme-internal                       | 1.2.3
          1.2.3.johndoe                             | 1.2.3
          1.2.3-SNAPSHOT.johndoe                    | 1.2.3-SNAPSHOT
          1.2.3_johndoe                             | 1.2.3
          1.2.3+johndoe                             | 1.2.3
          1.2.3-gjohndoe                            | 1.2.3
          1.2.3+build.of.acme                       | 1.2.3+build
          1.2.3-RC1-customer                        | 1.2.3-RC1
          1.2.3-RCjohndoe                           | 1.2.3
          1.2.3-91-johndoe                          | 1.2.3-91
          1.2.3-4155550123                          | 1.2.3
          1.2.3-10.0.0.7                            | 1.2.3
          1.2.example.com                           | 1.2
          1.0.0-                                    | 1.0.0
          1.0.0-älter                               | 1.0.0
          1.0.0-averyveryverylongqualifier          | 1.0.0
          1.0.0-a-b-c-d-e                           | 1.0.0
          oss-v23.6.0-91-g2091bb932-dirty           | oss-v23.6.0-91-g2091bb932
          17.0.15+6-Ubuntu-0ubuntu122               | 17.0.15+6

          # a snapshot stays a snapshot
          1.2.3-feature-orders-SNAPSHOT             | 1.2.3-SNAPSHOT
          2.5.0-nightly.20261230                    | 2.5.0-SNAPSHOT
          2.5.0-snapshot                            | 2.5.0-SNAPSHOT
          2.5.0-rc.1-Nightly                        | 2.5.0-rc.1-SNAPSHOT
          2.5.0-1-2-3-4-nightly                     | 2.5.0-SNAPSHOT
          2.5.0 (nightly of alice)                  | 2.5.0-SNAPSHOT
          2.5.0 - main-SNAPSHOT                     | 2.5.0-SNAPSHOT
          2.5.0 (built with plugin 1.0-SNAPSHOT)    | 2.5.0
          2.5.0, built on nightly-runner-3          | 2.5.0
          2.5.0 (snapshot=false)                    | 2.5.0
          2.5.0+build.nightly                       | 2.5.0+build

          # remarks
          2.3.232 (2024-08-11)                      | 2.3.232
          15.18 (Debian 15.18-0+deb12u1)            | 15.18
          1.2.3 beta                                | 1.2.3
          1.0 (built by alice)                      | 1.0
          1.2.3-RC1(build 7)                        | 1.2.3-RC1
          1.2.3-acme [db.example.com:5432]          | 1.2.3
          1.2.3, built at /home/alice               | 1.2.3
          ' 483 '                                   | 483
          # addresses, paths, names and other numbers
          10.0.0.7:9092                             | none
          10.0.0.7/24                               | none
          10.0.0.7-node                             | none
          10.0.0.7.example.com                      | none
          2001:db8::1                               | none
          node-1.example.com                        | none
          alice@example.com                         | none
          /var/lib/kafka/1.0                        | none
          C:\\data\\1.0                             | none
          10.0.0.7 node-1                           | none
          10.0.0.7.9092 (listening)                 | none
          404 Not Found                             | none
          deadbeef is the password                  | none
          1.234,56                                  | none
          Apache Tomcat/10.1.48                     | none
          1.2.3@example.com                         | none
          johndoe-v1.2.3                            | none
          orders                                    | none
          Leader                                    | none
          17                                        | none
          1.                                        | none
          .1                                        | none
          1..2                                      | none
          1.2.3.4.5.6.7                             | none
          0123456789.0                              | none
          abc123                                    | none
          ABCDEF1                                   | none
          1234567                                   | none
          1156b2752aaa28                            | none
          d41d8cd98f00b204e9800998ecf8427e          | none
          5f01ee2ab6ba0a4a9b0e4b9dd20ae7b8d1b0b3d5a | none
          81e9ca2a-8acc-41ed-b9d0-65a652b36801      | none
          ''                                        | none
          """)
  void finds_the_version_that_a_text_begins_with(String text, String version) {
    assertThat(VersionText.find(text).orElse("none")).isEqualTo(version);
    if (text.equals(version)) {
      assertThatCode(() -> new Value.Version(text)).doesNotThrowAnyException();
    } else {
      assertThatExceptionOfType(IllegalArgumentException.class)
          .isThrownBy(() -> new Value.Version(text))
          .withMessage("Not shaped like a VERSION");
    }
  }

  @Test
  void a_remark_can_be_long_and_have_several_lines() {
    assertThat(VersionText.find("1.2.3\r\n" + "built by alice\n".repeat(50))).contains("1.2.3");
  }

  @ParameterizedTest
  @CsvSource({
    "Apache Tomcat/, Apache Tomcat/10.1.48, 10.1.48",
    "Apache Tomcat/, Apache Tomcat/9.0.70 (Debian), 9.0.70",
    "PostgreSQL, PostgreSQL 15.18 on x86_64, 15.18",
    "Apache Tomcat/, jetty/12.0.16,",
    "Apache Tomcat/, Apache Tomcat/10.0.0.7,",
    "Apache Tomcat/, Apache Tomcat/johndoe,",
    "node-, node-4711,",
    "key, key 2091bb932,"
  })
  void finds_the_version_after_a_name(String name, String text, @Nullable String version) {
    assertThat(VersionText.after(name, text).orElse(null)).isEqualTo(version);
  }

  @Test
  void a_version_has_at_most_64_characters_and_one_line() {
    var longest = "123456789." + "123456789.".repeat(4) + "123456789-RC12";
    assertThat(StringShape.VERSION.fits(longest)).isTrue();
    assertThat(StringShape.VERSION.fits(longest + "3")).isFalse();
    assertThat(StringShape.VERSION.fits("1.0.0\n")).isFalse();
  }

  @Test
  void four_short_numbers_may_be_an_address() {
    assertThat(VersionText.mayBeAddress("10.0.0.7")).isTrue();
    assertThat(VersionText.beginsWithAddress(" 10.0.0.7")).isTrue();
    assertThat(VersionText.mayBeAddress("23.10.0.0")).isTrue();
    assertThat(VersionText.mayBeAddress("6.2025.10")).isFalse();
    assertThat(VersionText.mayBeAddress("1.2.3.4-SNAPSHOT")).isFalse();
  }

  @Test
  void the_schema_has_the_same_rules() {
    var schema = Pattern.compile("^" + StringShape.VERSION.regex() + "$");
    assertThat(schema.matcher("1.2.3-SNAPSHOT").find()).isTrue();
    assertThat(schema.matcher("1.2.3-SNAPSHOT-johndoe").find()).isFalse();
    assertThat(StringShape.VERSION.regex()).doesNotContain("(?x)", " ");
  }
}
