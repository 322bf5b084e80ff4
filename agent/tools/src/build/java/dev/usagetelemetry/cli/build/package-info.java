/** A step of the collector's build that needs the command line's classes. It is not in the jar. */
@NullMarked
package dev.usagetelemetry.cli.build;

import org.jspecify.annotations.NullMarked;
