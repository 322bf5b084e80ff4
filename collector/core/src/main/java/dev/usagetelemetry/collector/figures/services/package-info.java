/** Computes the table of an organization's own services, which are named by their labels. */
@NullMarked
package dev.usagetelemetry.collector.figures.services;

import org.jspecify.annotations.NullMarked;
