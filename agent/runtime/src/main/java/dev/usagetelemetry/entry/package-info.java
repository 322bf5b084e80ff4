/**
 * The agent's entry point, and its only classes that the application can see. They are Java 8
 * bytecode without dependencies, so that an older JVM can load them, check its version and leave
 * the agent off.
 */
package dev.usagetelemetry.entry;
