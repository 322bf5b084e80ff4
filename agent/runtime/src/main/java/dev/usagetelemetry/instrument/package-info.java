/**
 * Puts hooks into a server's classes while they load: the watcher, the weaver and the dispatcher in
 * java.lang.
 */
@NullMarked
package dev.usagetelemetry.instrument;

import org.jspecify.annotations.NullMarked;
