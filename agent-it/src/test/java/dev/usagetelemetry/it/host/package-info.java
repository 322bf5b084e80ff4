/** The servers that tests of the agent itself run it in. */
package dev.usagetelemetry.it.host;
