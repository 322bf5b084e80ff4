/** Reads security advisories in OSV's format, and determines which versions they affect. */
@NullMarked
package dev.usagetelemetry.collector.advisory;

import org.jspecify.annotations.NullMarked;
