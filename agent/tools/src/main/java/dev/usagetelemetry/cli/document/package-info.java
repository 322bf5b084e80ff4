/** Documents what a product sends, for people and for scanners. */
@NullMarked
package dev.usagetelemetry.cli.document;

import org.jspecify.annotations.NullMarked;
