/**
 * Follows the expressions of a profile through the class files of one version of a server, for
 * {@code check} and {@code members}.
 */
@NullMarked
package dev.usagetelemetry.cli.resolve;

import org.jspecify.annotations.NullMarked;
