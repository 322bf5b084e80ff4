package dev.usagetelemetry.it.fault;

import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;

/** Profiles that are broken, each in a different way. The agent stays off and says where. */
class ProfileFaultsIT extends Family {

  private static final String START =
      "\"capture\": {\"b\": {\"on\": \"exit of com.example.program.host.Beans.begin()\","
          + " \"means\": \"started\"}}, \"logReachesConsole\": true";

  ProfileFaultsIT() {
    super("PROFILES");
  }

  @Override
  List<FaultSequence> courses() {
    var faults = new ArrayList<FaultSequence>();
    faults.add(profile("is empty", ""));
    faults.add(profile("is not JSON", "not JSON at all"));
    faults.add(profile("is cut off", "{\"id\": \"x\", "));
    faults.add(profile("is a list", "[]"));
    faults.add(profile("is a number", "1e999"));
    faults.add(profile("is nested 100,000 deep", "[".repeat(100_000)));
    faults.add(profile("has objects nested 100,000 deep", "{\"a\":".repeat(100_000)));
    faults.add(profile("has a key twice", completeProfile("\"id\": \"x\", \"m\": 1")));
    faults.add(profile("has an unknown key", completeProfile("\"prodcut\": \"X\"")));
    faults.add(profile("has an id in capitals", completeProfile("").replace("\"x\"", "\"X\"")));
    faults.add(
        profile(
            "has an id of 100,000 letters", completeProfile("").replace("\"x\"", quoted(100_000))));
    faults.add(profile("has no capture", "{\"id\": \"x\", \"product\": \"X\", \"message\": {}}"));
    faults.add(
        profile("has only a stop", completeProfile("").replace("\"started\"", "\"stopping\"")));
    faults.add(
        profile("hooks a class instead of a method", completeProfile("").replace(".begin()", "")));
    faults.add(
        profile(
            "hooks a class of the JDK by a bad name",
            completeProfile("").replace("exit of", "at")));
    faults.add(profile("has an unterminated string", completeProfile("\"company\": \"X")));
    faults.add(profile("has an unterminated comment", "/* " + completeProfile("")));
    faults.add(profile("has a bad escape", completeProfile("\"company\": \"\\q\"")));
    faults.add(message("has an incomplete expression", "{\"number\": \"b.good(\"}"));
    faults.add(message("reads an object that is not captured", "{\"number\": \"c.good()\"}"));
    faults.add(message("has an expression nested 10,000 deep", nested(10_000)));
    faults.add(message("has a field without a type", "{}"));
    faults.add(message("has a field of two types", "{\"number\": \"1\", \"count\": \"b.good()\"}"));
    faults.add(message("has an unknown type", "{\"text\": \"b.good()\"}"));
    faults.add(message("has an endless number", "{\"number\": \"" + "9".repeat(10_000) + "\"}"));
    faults.add(
        profile(
            "has a terminal escape sequence in its product",
            completeProfile("").replace("\"X\"", "\"\\u001b[31m\"")));
    faults.add(
        profile(
            "has a line feed in its product", completeProfile("").replace("\"X\"", "\"a\\nb\"")));
    faults.add(
        profile(
            "reverses the text direction in its product",
            completeProfile("").replace("\"X\"", "\"a\\u202eb\"")));
    faults.add(
        profileInServer(
            "hooks a class that does not exist", completeProfile("").replace("Beans", "NoBeans")));
    faults.add(profileInServer("starts with a byte order mark", "\ufeff" + completeProfile("")));
    faults.add(
        profileInServer(
                "hooks a method that does not exist",
                completeProfile("").replace("begin", "commence"))
            .expect(ExpectedOutput.sends().saying(".*cannot follow this version of X, .*")));
    return faults;
  }

  private static String quoted(int letters) {
    return "\"" + "x".repeat(letters) + "\"";
  }

  private static String nested(int depth) {
    return "{\"number\": \"" + "(".repeat(depth) + "b.good()" + ")".repeat(depth) + "\"}";
  }

  private static String completeProfile(String more) {
    return completeProfile(more, "{\"number\": \"b.good()\"}");
  }

  private static String completeProfile(String more, String field) {
    return "{\"id\": \"x\", \"product\": \"X\", "
        + START
        + (more.isEmpty() ? "" : ", " + more)
        + ", \"message\": {\"a\": {\"b\": "
        + field
        + "}}}";
  }

  private static Trial message(String how, String field) {
    return profile(how, completeProfile("", field));
  }

  private static Trial profile(String how, String content) {
    return profileInServer(how, content).onProgram().staysOff("profile .*");
  }

  private static Trial profileInServer(String how, String content) {
    return Trial.of("a profile " + how)
        .with("profiles", folder -> Files.writeString(folder.resolve("x.json"), content));
  }
}
