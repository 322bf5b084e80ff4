/**
 * The rules by which {@code publish --alert} tells a cron job or a build that the figures need
 * attention.
 */
@NullMarked
package dev.usagetelemetry.collector.alert;

import org.jspecify.annotations.NullMarked;
