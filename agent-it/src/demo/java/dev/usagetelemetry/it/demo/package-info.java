/** The demo of the README. */
package dev.usagetelemetry.it.demo;
