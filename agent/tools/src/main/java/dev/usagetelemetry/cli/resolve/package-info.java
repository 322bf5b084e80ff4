/**
 * Resolves the types of a profile's expressions against the class files of one version of a server.
 * The commands {@code check} and {@code members} build on this.
 */
@NullMarked
package dev.usagetelemetry.cli.resolve;

import org.jspecify.annotations.NullMarked;
