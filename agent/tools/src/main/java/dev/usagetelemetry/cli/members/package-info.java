/** The command {@code members}, which lists what a profile can read and hook. */
@NullMarked
package dev.usagetelemetry.cli.members;

import org.jspecify.annotations.NullMarked;
