package dev.usagetelemetry.it.fault;

import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;

/** Broken and unreadable policies. Only a policy that is proven absent counts as no policy. */
class PolicyFaultsIT extends Family {

  private static final String VARIABLE = "USAGE_TELEMETRY_POLICY";

  PolicyFaultsIT() {
    super("POLICIES");
  }

  @Override
  List<FaultSequence> courses() {
    var faults = new ArrayList<FaultSequence>();
    for (var odd : OddFile.values()) {
      faults.add(
          Trial.of("the policy that the variable names is " + odd)
              .withVariable(VARIABLE, odd::createIn)
              .staysOff(".*"));
    }
    faults.add(
        Trial.of("the policy that the variable names is not there")
            .withVariable(VARIABLE, "/there/is/no/such/policy")
            .staysOff(".*policy.*"));
    faults.add(policy("is empty", "").staysOff("setting mode.*"));
    faults.add(policy("has no mode", "endpoint=https://example.com/\n").staysOff("setting mode.*"));
    faults.add(policy("has an unknown mode", "mode=maybe\n").staysOff("setting mode.*"));
    faults.add(policy("has an unknown key", "mode=off\nmood=good\n").staysOff("setting mood.*"));
    faults.add(
        policy("sets its mode twice", "mode=log-only\nmode=redirect\nendpoint=https://a.example/\n")
            .staysOff(".*"));
    faults.add(policy("redirects to nowhere", "mode=redirect\n").staysOff("setting endpoint.*"));
    faults.add(
        policy("redirects to an invalid URL", "mode=redirect\nendpoint=:::\n")
            .staysOff("setting endpoint.*"));
    faults.add(
        policy("redirects without TLS", "mode=redirect\nendpoint=http://example.com/\n")
            .staysOff("setting endpoint.*"));
    faults.add(
        policy("starts with a byte order mark", "\ufeffmode=log-only\n")
            .expect(ExpectedOutput.showsWithoutSending()));
    faults.add(
        policy("has Windows line endings", "mode=log-only\r\n")
            .expect(ExpectedOutput.showsWithoutSending()));
    faults.add(
        policy("has a mode in capitals", "mode=OFF\n").expect(ExpectedOutput.sendsNothing()));
    faults.add(policyAtStandardPath("is a broken link", "ln -s /nowhere $P").staysOff(".*"));
    faults.add(policyAtStandardPath("is a link to itself", "ln -s $P $P").staysOff(".*"));
    faults.add(policyAtStandardPath("is a pipe", "mkfifo $P").staysOff(".*"));
    faults.add(policyAtStandardPath("is a folder", "mkdir $P").staysOff(".*"));
    faults.add(policyAtStandardPath("is empty", ": > $P").staysOff(".*"));
    faults.add(
        policyAtStandardPath("is not readable", "echo mode=off > $P; chmod 000 $P")
            .change(Machine.asNobody())
            .staysOff(".*"));
    faults.add(
        policyAtStandardPath("is in a folder without search permission", "chmod 0700 $D")
            .change(Machine.asNobody())
            .staysOff(".*"));
    faults.add(policyAtStandardPath("is below a file", "rmdir $D; : > $D").staysOff(".*"));
    faults.add(
        policyAtStandardPath("is below a broken link", "rmdir $D; ln -s /nowhere $D")
            .staysOff(".*"));
    faults.add(policyAtStandardPath("is missing, but its folder exists", ":"));
    return faults;
  }

  private static Trial policy(String how, String content) {
    return Trial.of("the policy " + how)
        .withVariable(VARIABLE, folder -> Files.writeString(folder.resolve("policy"), content));
  }

  /** Puts the policy at the default path, in a copy of /etc that only the host sees. */
  private static Trial policyAtStandardPath(String how, String script) {
    return Trial.of("the policy at the standard path " + how)
        .change(
            Machine.mounted(
                "cp -a /etc $F/etc; mount --bind $F/etc /etc; D=/etc/usage-telemetry;"
                    + " mkdir $D; P=$D/policy.properties; "
                    + script));
  }
}
