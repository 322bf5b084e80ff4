/** The command {@code brand}, which writes a vendor's own copy of the agent's jar. */
@NullMarked
package dev.usagetelemetry.cli.brand;

import org.jspecify.annotations.NullMarked;
