/** Writes a vendor's own jar. */
@NullMarked
package dev.usagetelemetry.cli.brand;

import org.jspecify.annotations.NullMarked;
