package dev.usagetelemetry.model;

/** A way to write to a server's own log, as the profile describes it. */
public sealed interface LogDeclaration {

  /**
   * A logging framework that the server uses.
   *
   * @param name the framework's name, in upper case
   * @param relocatedPackage the package to which the server has relocated its copy, empty if it has
   *     not
   */
  record Framework(String name, String relocatedPackage) implements LogDeclaration {}

  /** A logger object of the server, with a method {@code info(String)}. */
  record Logger(Expr path) implements LogDeclaration {}
}
