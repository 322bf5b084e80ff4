/** Builds the notices that inform agents of newer releases, the end of support, and advisories. */
@NullMarked
package dev.usagetelemetry.collector.notice;

import org.jspecify.annotations.NullMarked;
