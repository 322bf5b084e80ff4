/** Rules that tell a cron job or a build when the figures need a look. */
@NullMarked
package dev.usagetelemetry.collector.alert;

import org.jspecify.annotations.NullMarked;
