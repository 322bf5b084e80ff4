/** The command {@code members}, which lists the fields and getters that a profile can read. */
@NullMarked
package dev.usagetelemetry.cli.members;

import org.jspecify.annotations.NullMarked;
