/** Manages the files of a data folder: their layout, locks, owners and expiry. */
@NullMarked
package dev.usagetelemetry.collector.folder;

import org.jspecify.annotations.NullMarked;
