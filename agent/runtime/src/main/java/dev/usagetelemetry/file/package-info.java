/**
 * Reads files safely. It is the only package that reads the files which settings name, and it also
 * reads the operating system's files about this process.
 */
@NullMarked
package dev.usagetelemetry.file;

import org.jspecify.annotations.NullMarked;
