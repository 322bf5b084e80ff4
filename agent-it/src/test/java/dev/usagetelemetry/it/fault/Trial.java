package dev.usagetelemetry.it.fault;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.cost.Footprint;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A fault with its own host, which the trial starts, visits and ends. Its methods describe the
 * fault. The conditions of {@link #change} also hold for the control, the same host without the
 * agent.
 */
final class Trial implements FaultSequence {

  private static final int TIMES = 3;

  /** Long enough for a report that is due after 0.3 s. */
  private static final Duration NOTHING_COMES = Duration.ofSeconds(1);

  /** Does something to a host that serves. */
  interface Meanwhile {
    void to(Running host, Receiver receiver, Path folder) throws IOException;
  }

  /** Checks the files that are left. */
  interface Afterwards {
    void in(Path folder) throws IOException;
  }

  private final String name;
  private final AgentSetup setup = new AgentSetup();
  private final List<CommandChange> conditions = new ArrayList<>();
  private Host host = Host.TOMCAT;
  private String ending = "/stop";
  private boolean lastAgent;
  private boolean emptyAgentInControl;
  private boolean onlyOwnControl;

  /** How much longer than the control the end may take, as a fraction, beyond any noise. */
  private double longer;

  private Afterwards afterwards = folder -> {};
  private Meanwhile meanwhile = (running, receiver, folder) -> {};
  private ExpectedOutput telling = ExpectedOutput.sends();

  private Trial(String name) {
    this.name = name;
  }

  static Trial of(String name) {
    return new Trial(name);
  }

  /** Uses a program that is not a server. By default, the agent must be silent there. */
  Trial onProgram() {
    host = Host.PROGRAM;
    telling = ExpectedOutput.silent();
    return this;
  }

  /** Sets one of the agent's arguments. */
  Trial with(String key, String value) {
    return with(key, folder -> value);
  }

  Trial with(String key, AgentSetup.Value value) {
    setup.set(key, value);
    return this;
  }

  /** Appends text to the agent's usual arguments. */
  Trial withArguments(String text) {
    setup.append(text);
    return this;
  }

  /** Sets a variable that the control does not have. */
  Trial withVariable(String variable, String value) {
    return withVariable(variable, folder -> value);
  }

  Trial withVariable(String variable, AgentSetup.Value value) {
    setup.add((command, folder) -> command.variable(variable, value.in(folder).toString()));
    return this;
  }

  /** Sets a system property that the control does not have. */
  Trial withProperty(String property, String value) {
    return withProperty(property, folder -> value);
  }

  Trial withProperty(String property, AgentSetup.Value value) {
    setup.add((command, folder) -> command.option("-D" + property + "=" + value.in(folder)));
    return this;
  }

  /** Changes how the JVM runs, with or without the agent. */
  Trial change(CommandChange change) {
    conditions.add(change);
    return this;
  }

  Trial options(String... options) {
    return change((command, folder) -> command.option(options));
  }

  /** Attaches this agent after the others. */
  Trial lastAgent() {
    lastAgent = true;
    return this;
  }

  /** The tests add no JVM options, since the fault is in the options. */
  Trial withJvmDefaults() {
    return change((command, folder) -> command.withJvmDefaults());
  }

  Trial whileRunning(Meanwhile happening) {
    meanwhile = happening;
    return this;
  }

  /** Sets how the host ends, by name. */
  Trial endsBy(String how) {
    ending = how.startsWith("SIG") ? how : "/" + how;
    return this;
  }

  /** Adds a check for when the host has ended. */
  Trial afterExit(Afterwards look) {
    afterwards = look;
    return this;
  }

  /** Any agent makes the JVM behave this way, so the control has one that does nothing. */
  Trial withEmptyAgentInControl() {
    emptyAgentInControl = true;
    return this;
  }

  /** Attaches this agent once more; the control has no copy. */
  Trial withCopy(String settings) {
    var option = "-javaagent:" + Built.agent() + (settings.isEmpty() ? "" : "=" + settings);
    setup.add((command, folder) -> command.option(option));
    return this;
  }

  /** The JVM archives its classes when it ends, the agent's among them, which takes longer. */
  Trial archivesItsClasses() {
    longer = 0.25;
    return this;
  }

  /** Compares only with a control in the same conditions. */
  Trial onlyWithOwnControl() {
    onlyOwnControl = true;
    return this;
  }

  /** Uses a host other than Tomcat. */
  Trial on(Host other) {
    host = other;
    return this;
  }

  /** Sets the expected outcome. */
  Trial expect(ExpectedOutput expected) {
    telling = expected;
    return this;
  }

  Trial staysOff(String why) {
    return expect(ExpectedOutput.staysOff(why));
  }

  @Override
  public List<String> faults() {
    return List.of(name);
  }

  /**
   * Compares with a shared control. If that differs, compares with controls in the same conditions
   * that run right now: a busy processor makes any end slow, but a delay by the agent shows each
   * time.
   */
  @Override
  public void run(Verdicts verdicts) throws Exception {
    verdicts.begin();
    var control = onlyOwnControl ? ownControl() : Control.of(host, ending);
    var run = run();
    for (var time = 1; time < TIMES && !run.ended().isSameAs(control.slower(longer)); time++) {
      control = ownControl();
      run = time == 1 ? run : run();
    }
    run.ended().assertSameAs(control.slower(longer));
    verdicts.passed(name, "status " + run.ended().status() + ", " + run.seen());
  }

  private record Run(Ended ended, String seen) {}

  private Run run() throws IOException {
    var folder = Folders.create();
    try (var receiver = new Receiver();
        var running =
            new Running(host, folder, (command, unused) -> prepare(command, folder, receiver))) {
      running.awaitServing();
      meanwhile.to(running, receiver, folder);
      awaitOutcome(running.process(), receiver);
      var ended = running.end(ending);
      afterwards.in(folder);
      return new Run(ended, telling.check(ended.err(), receiver.bodies().size()));
    }
  }

  /** The same host in the same conditions, without the agent. */
  private Ended ownControl() throws IOException {
    return new Running(host, Folders.create(), this::prepareControl).end(ending);
  }

  private void prepareControl(JavaCommand command, Path folder) throws IOException {
    if (emptyAgentInControl) {
      command.option("-javaagent:" + Footprint.emptyAgent());
    }
    applyConditions(command, folder);
  }

  private void applyConditions(JavaCommand command, Path folder) throws IOException {
    for (var condition : conditions) {
      condition.applyTo(command, folder);
    }
  }

  private void prepare(JavaCommand command, Path folder, Receiver receiver) throws IOException {
    if (lastAgent) {
      applyConditions(command, folder);
    }
    setup.attachTo(command, folder, receiver.url());
    if (!lastAgent) {
      applyConditions(command, folder);
    }
  }

  private void awaitOutcome(JavaProcess process, Receiver receiver) {
    if (!host.serves()) {
      return;
    }
    if (telling.isSent()) {
      var before = receiver.bodies().size();
      Wait.until(
          "the next message", () -> !process.isAlive() || receiver.bodies().size() >= before + 2);
    } else if (telling.isShown()) {
      Wait.until(
          "a message that is shown", () -> !process.isAlive() || telling.isSaidIn(process.err()));
    } else {
      Wait.patiently("a message or a line")
          .pollDelay(NOTHING_COMES)
          .until(
              () -> !process.isAlive() || telling.isClear(process.err(), receiver.bodies().size()));
    }
  }
}
