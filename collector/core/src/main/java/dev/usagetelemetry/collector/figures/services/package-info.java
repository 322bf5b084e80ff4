/** One's own fleet by its services, as their labels name them. */
@NullMarked
package dev.usagetelemetry.collector.figures.services;

import org.jspecify.annotations.NullMarked;
