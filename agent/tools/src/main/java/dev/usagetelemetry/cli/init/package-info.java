/** The command {@code init}, which drafts a first profile from the class files of a server. */
@NullMarked
package dev.usagetelemetry.cli.init;

import org.jspecify.annotations.NullMarked;
