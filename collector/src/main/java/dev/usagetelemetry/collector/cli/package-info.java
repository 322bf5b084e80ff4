/** The collector's command line: its commands and their options. */
@NullMarked
package dev.usagetelemetry.collector.cli;

import org.jspecify.annotations.NullMarked;
