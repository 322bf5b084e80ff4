/** Computes which versions the installations run, and how fast new releases spread. */
@NullMarked
package dev.usagetelemetry.collector.figures.versions;

import org.jspecify.annotations.NullMarked;
