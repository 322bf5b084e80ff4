/** Starts JVMs and other programs, gives them ports and networks, and waits for them. */
package dev.usagetelemetry.it.process;
