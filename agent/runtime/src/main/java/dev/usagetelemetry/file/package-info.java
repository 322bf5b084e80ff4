/**
 * Reads files: the only package that reads those named in settings, and that checks whether the
 * server's log has written a text.
 */
@NullMarked
package dev.usagetelemetry.file;

import org.jspecify.annotations.NullMarked;
