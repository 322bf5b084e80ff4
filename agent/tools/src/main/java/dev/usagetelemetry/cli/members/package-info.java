/** The command {@code members}: lists what a profile can read next. */
@NullMarked
package dev.usagetelemetry.cli.members;

import org.jspecify.annotations.NullMarked;
