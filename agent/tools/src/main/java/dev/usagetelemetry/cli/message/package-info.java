/**
 * The commands that handle finished messages and their answers: {@code receive}, {@code ledger} and
 * {@code notices}.
 */
@NullMarked
package dev.usagetelemetry.cli.message;

import org.jspecify.annotations.NullMarked;
