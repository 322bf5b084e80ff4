/** What every question answers with: charts, headlines, tables and metrics. */
@NullMarked
package dev.usagetelemetry.collector.figures.chart;

import org.jspecify.annotations.NullMarked;
