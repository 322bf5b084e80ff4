/**
 * The agent's entry point, and its only classes on the application's class path. They run on Java 8
 * and have no dependencies, so that they can check the JVM's version before anything newer is
 * loaded.
 */
package dev.usagetelemetry.entry;
