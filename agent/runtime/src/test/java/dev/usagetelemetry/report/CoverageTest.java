package dev.usagetelemetry.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** What leaves, and what is only logged, under a yes to an earlier set of fields. */
class CoverageTest {

  private static final Value.Version VERSION = new Value.Version("1.0");

  @Test
  void a_tally_that_has_grown_sends_the_tokens_that_it_had() {
    var yes = yes("uses of each of Put", "uses of each of Get, Put");
    assertThat(split(yes, new MessagePart.Tally(Map.of("Put", 1L, "Get", 2L))))
        .isEqualTo("{x:{Put:1}} but not {x:{Get:2}}");
    assertThat(split(yes, new MessagePart.Tally(Map.of("Get", 2L))))
        .isEqualTo("{x:{}} but not {x:{Get:2}}");
    assertThat(split(yes, new MessagePart.Tally(Map.of()))).isEqualTo("{x:{}} but not {}");
  }

  @Test
  void a_list_of_versions_sends_the_tokens_that_it_had() {
    var yes = yes("version of each of Ldap", "version of each of Ldap, Saml");
    assertThat(split(yes, new MessagePart.Versions(Map.of("Ldap", VERSION, "Saml", VERSION))))
        .isEqualTo("{x:{Ldap:1.0}} but not {x:{Saml:1.0}}");
  }

  @Test
  void a_token_is_sent_only_if_the_earlier_set_listed_it() {
    var yes = yes("one of Disk, Tape", "one of Cloud, Disk");
    assertThat(split(yes, new Value.Token("Disk"))).isEqualTo("{x:Disk} but not {}");
    assertThat(split(yes, new Value.Token("Cloud"))).isEqualTo("{} but not {x:Cloud}");
  }

  @Test
  void members_are_sent_all_or_not_at_all() {
    var yes = yes("pseudonym to one of Leader", "pseudonym to one of Leader, Witness");
    var leader = Map.entry(new UUID(0, 1), new Value.Token("Leader"));
    var witness = Map.entry(new UUID(0, 2), new Value.Token("Witness"));
    assertThat(split(yes, new MessagePart.Members(Map.ofEntries(leader)))).endsWith("but not {}");
    assertThat(split(yes, new MessagePart.Members(Map.ofEntries(leader, witness))))
        .startsWith("{} but not");
  }

  @Test
  void the_same_tokens_in_another_type_or_more_exactly_are_withheld() {
    var tally = new MessagePart.Tally(Map.of("Put", 1L));
    assertThat(split(yes("count of each of Put", "uses of each of Put"), tally))
        .isEqualTo("{} but not {x:{Put:1}}");
    assertThat(split(yes("uses of each of Put (coarse)", "uses of each of Put"), tally))
        .isEqualTo("{} but not {x:{Put:1}}");
  }

  @Test
  void components_are_one_field_but_a_field_that_has_become_a_section_is_new() {
    var section = new MessagePart.Section(Map.of("tomcat", VERSION));
    assertThat(split(yes("profile to version", "profile to version"), section))
        .isEqualTo("{x:{tomcat:1.0}} but not {}");
    var yes = FieldSet.of("\tx.tomcat=version").coveredBy(FieldSet.of("\tx=version"));
    assertThat(split(yes, section)).isEqualTo("{} but not {x:{tomcat:1.0}}");
  }

  @Test
  void two_yeses_to_different_sets_cover_what_both_cover() {
    var today = "uses of each of Get, Put, Scan";
    var both = yes("uses of each of Get, Put", today).and(yes("uses of each of Put, Scan", today));
    assertThat(split(both, new MessagePart.Tally(Map.of("Get", 1L, "Put", 2L, "Scan", 3L))))
        .startsWith("{x:{Put:2}} but not");
    assertThat(both.and(Coverage.NONE).covers("x")).isFalse();
  }

  @Test
  void where_lists_leave_only_whole_one_that_has_grown_is_withheld_even_without_its_new_token() {
    var earlier =
        FieldSet.of(
            "\tgrown=uses of each of Put\tplugins=version of each of Ldap\tshrunk=count of each of Get, Put"
                + "\tstore=one of Disk");
    var today =
        FieldSet.of(
            "\tgrown=uses of each of Get, Put\tplugins=version of each of Ldap, Saml"
                + "\tshrunk=count of each of Put\tstore=one of Cloud, Disk");

    var yes = today.coveredInWholeListsBy(earlier);

    assertThat(yes.fields()).containsExactly("shrunk", "store");
    assertThat(yes.covers("store", "Cloud")).isFalse();
  }

  private static Coverage yes(String earlier, String today) {
    return FieldSet.of("\tx=" + today).coveredBy(FieldSet.of("\tx=" + earlier));
  }

  private static String split(Coverage yes, MessagePart value) {
    var report =
        new Report(new Message(Map.of("x", value)), Map.of(), Map.of())
            .sending(yes::covers, yes::covers);
    return (MessageJson.compact(report.message())
            + " but not "
            + MessageJson.compact(report.withheld()))
        .replace("\"", "");
  }
}
