/** Makes the closed lists of classes and methods that a profile asks a build for. */
@NullMarked
package dev.usagetelemetry.cli.list;

import org.jspecify.annotations.NullMarked;
