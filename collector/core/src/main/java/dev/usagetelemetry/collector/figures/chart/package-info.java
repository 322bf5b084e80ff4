/** The types in which all figures are expressed: charts, headlines, tables and metrics. */
@NullMarked
package dev.usagetelemetry.collector.figures.chart;

import org.jspecify.annotations.NullMarked;
