package dev.usagetelemetry.it.document;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Optional;

/**
 * Follows a page of the manual block by block. It runs each command, and checks that the command
 * has printed the output that the page shows right below it.
 */
public final class Walkthrough {

  /** Runs the commands of one block, and returns what they have printed. */
  @FunctionalInterface
  public interface Shell {
    String run(String commands) throws IOException;
  }

  private final Shell shell;
  private Optional<FencedBlock> previous = Optional.empty();
  private String printed = "";
  private int commandsRun;
  private int outputsCompared;

  public Walkthrough(Shell shell) {
    this.shell = shell;
  }

  /** Runs a block of commands, or compares a block of output. Ignores any other block. */
  public void follow(FencedBlock block) throws IOException {
    if (block.isCommand()) {
      System.out.println("Running " + block);
      printed = shell.run(block.text());
      previous = Optional.of(block);
      commandsRun++;
    } else if (block.language().equals("text")
        && previous.filter(block::isRightBelow).isPresent()) {
      assertThat(Printed.normalize(printed))
          .as(block.toString())
          .contains(Printed.normalize(block.text()).stripTrailing());
      previous = Optional.of(block);
      outputsCompared++;
    }
  }

  public int commandsRun() {
    return commandsRun;
  }

  public int outputsCompared() {
    return outputsCompared;
  }
}
