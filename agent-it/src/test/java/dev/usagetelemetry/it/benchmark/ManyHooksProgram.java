package dev.usagetelemetry.it.benchmark;

import dev.usagetelemetry.it.host.ManyRoutes;
import dev.usagetelemetry.it.process.JavaCommand;
import java.nio.file.Path;

/** The most that a list can cost: a start that does nothing but load a class for each hook. */
record ManyHooksProgram(ManyRoutes server, Path agent) implements Program {

  @Override
  public String title() {
    return "a program that only loads %,d hooked classes".formatted(server.routes());
  }

  @Override
  public String id() {
    return "hooks";
  }

  @Override
  public JavaCommand command() {
    return server.command();
  }

  @Override
  public String saysWhenUp() {
    return ManyRoutes.OPEN;
  }
}
