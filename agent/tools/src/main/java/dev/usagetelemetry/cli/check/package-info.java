/** The command {@code check}, which checks a profile against its server's class files. */
@NullMarked
package dev.usagetelemetry.cli.check;

import org.jspecify.annotations.NullMarked;
