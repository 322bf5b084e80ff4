/** Measures what the agent costs a JVM. */
package dev.usagetelemetry.it.cost;
