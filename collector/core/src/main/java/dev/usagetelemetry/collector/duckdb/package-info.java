/** Loads and opens DuckDB, builds SQL, and reads the rows of its results. */
@NullMarked
package dev.usagetelemetry.collector.duckdb;

import org.jspecify.annotations.NullMarked;
