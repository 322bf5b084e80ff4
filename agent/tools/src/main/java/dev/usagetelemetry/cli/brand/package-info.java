/**
 * The command {@code brand}, which writes a copy of the agent's jar with a vendor's settings and
 * profiles inside.
 */
@NullMarked
package dev.usagetelemetry.cli.brand;

import org.jspecify.annotations.NullMarked;
