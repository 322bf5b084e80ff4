/** Checks of messages, logs and promises that many tests share. */
package dev.usagetelemetry.it.assertion;
